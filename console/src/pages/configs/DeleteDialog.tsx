import { useQueryClient } from '@tanstack/react-query';
import { Alert, Progress } from 'antd';
import { useRef, useState } from 'react';
import { removeConfigs } from '../../api/configs';
import type { ConfigSummary } from '../../api/types';
import { useScope } from '../../app/session';
import { Dialog } from '../../components/Dialog';
import { explain } from '../../components/Failure';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { RequestChoice } from '../requests/RequestChoice';
import { useProposal } from '../requests/useProposal';
import { AppsAffectedByChange } from './AffectedApps';

const BATCH = 20;
const SHOWN = 8;

interface Props {
  configs: ConfigSummary[];
  onClose: () => void;
}

/** Removes configurations, some at a time, and shows how far it is. */
export function DeleteDialog({ configs, onClose }: Props) {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const { namespaceId } = useScope();
  const proposal = useProposal(namespaceId, configs);
  const only = configs.length === 1 ? configs[0] : undefined;
  const [done, setDone] = useState<number | null>(null);
  const [failure, setFailure] = useState('');
  const isCancelled = useRef(false);

  const propose = () => proposal.send(configs.map(({ groupName, dataId }) => ({ groupName, dataId, remove: true })));
  const remove = async () => {
    setFailure('');
    let removed = done ?? 0;
    setDone(removed);
    try {
      while (removed < configs.length && !isCancelled.current) {
        const batch = configs.slice(removed, removed + BATCH);
        await removeConfigs(batch.map((one) => one.id));
        removed += batch.length;
        setDone(removed);
      }
      if (!isCancelled.current) onClose();
    } catch (error) {
      setFailure(explain(error, t));
    }
    await queries.invalidateQueries({ queryKey: ['configs'] });
  };

  return (
    <Dialog
      title={
        <InNamespace>
          {t('Delete {count} {count:configuration|configurations}?', { count: configs.length })}
        </InNamespace>
      }
      okText={t(proposal.button ?? 'Delete')}
      okButtonProps={{
        danger: proposal.isDirect,
        loading: proposal.isBusy || (done !== null && failure === ''),
      }}
      onOk={proposal.isDirect ? remove : propose}
      onCancel={() => {
        isCancelled.current = true;
        onClose();
      }}
    >
      <p>
        {proposal.isDirect
          ? t('Clients that use them are told at once that they are gone. The history stays.')
          : t('Nothing is deleted until the request is published. The history stays.')}
      </p>
      {configs.some((one) => one.grayCount > 0) && (
        <p>
          {t(
            'A direct deletion keeps the gray releases, so their clients keep their content. A change request also ends them.',
          )}
        </p>
      )}
      <ul className="affected">
        {configs.slice(0, SHOWN).map((one) => (
          <li key={one.id}>
            {plain(one.dataId)} <span className="muted">{plain(one.groupName)}</span>
          </li>
        ))}
        {configs.length > SHOWN && (
          <li className="muted">{t('and {count} more', { count: configs.length - SHOWN })}</li>
        )}
      </ul>
      {only && (
        <AppsAffectedByChange
          place={{ namespaceId, groupName: only.groupName, dataId: only.dataId }}
          endsGrays={!proposal.isDirect}
        />
      )}
      {(done === null || failure !== '') && <RequestChoice proposal={proposal} now="Delete now" />}
      {done !== null && <Progress percent={Math.round((done / configs.length) * 100)} />}
      {failure !== '' && <Alert type="error" title={failure} />}
    </Dialog>
  );
}
