import { useQuery } from '@tanstack/react-query';
import { Alert, Button } from 'antd';
import { baseOf, configSubject, publish, readVersion } from '../../api/configs';
import type { ConfigFields, ConfigKey, StoredConfig, Version } from '../../api/types';
import { useSession } from '../../app/session';
import { useSeen } from '../../components/changes/useSeen';
import { Dialog } from '../../components/actions/Dialog';
import { Failure } from '../../components/status/Failure';
import { Masked } from '../../components/Masked';
import { InNamespace } from '../../components/NamespaceTag';
import { authorOf } from '../../components/text';
import { clock } from '../../components/time/time';
import { useAction } from '../../components/actions/useAction';
import { DiffView } from '../../editor/DiffView';
import { useTranslation } from '../../i18n';
import { RequestChoice } from '../requests/RequestChoice';
import { useProposal } from '../requests/useProposal';
import { AppsAffectedByChange } from './AffectedApps';
import { FieldChanges } from './FieldChanges';
import { differing, fieldsOf } from './fields';
import { useFollow } from './useFollow';

/** The fields that a gray release lacks, or for which the tables of an old Nacos have no column. */
const UNSAID: ConfigFields = { content: '', type: 'text', desc: '', appName: '', configTags: '' };

interface Props {
  place: ConfigKey;
  stored: StoredConfig;
  version: Version;
  onClose: () => void;
}

/** Compares a version with what is published now, and publishes it again. */
export function VersionDialog({ place, stored, version, onClose }: Props) {
  const { t } = useTranslation();
  const { canWrite } = useSession();
  const run = useAction();
  const [, follow] = useFollow();
  const proposal = useProposal(place.namespaceId, [place]);
  const [{ current, grays, digest }, save] = useSeen(stored, configSubject(place));
  const { row, gray } = version;
  const former = useQuery({
    queryKey: ['version', place, row],
    queryFn: () => readVersion(place, row ?? ''),
    select: ({ hasDataKey, hasMetadata, ...fields }) => ({
      hasDataKey,
      fields: hasMetadata && !gray ? fields : differing(UNSAID, fields),
    }),
    enabled: row !== undefined,
  });
  const now = current && fieldsOf(current);
  const live = gray ? grays.find((one) => one.name === gray.name) : current;
  const said = former.data ? former.data.fields : live && row === undefined && { content: live.content };
  const restored = said ? { ...(now ?? UNSAID), ...said } : undefined;
  const isSame = now && restored && Object.keys(differing(now, restored)).length === 0;
  // A request has no way to name the history row that has the key of an encrypted content.
  const losesKey = !proposal.isDirect && former.data?.hasDataKey === true && restored?.content !== now?.content;
  const time = version.at === 0 ? t('Before the history begins') : clock(version.at);
  const name = [time, authorOf(version, t)].filter((part) => part !== '').join(' · ');

  const restore = async () => {
    if (!restored) return;
    const fields = now ? differing(now, restored) : restored;
    if (!proposal.isDirect) {
      const { groupName, dataId } = place;
      await proposal.open(() => save(() => proposal.store([{ groupName, dataId, ...fields, baseDigest: digest }])));
      return;
    }
    const change = () => save(() => publish(baseOf(place, { digest }), fields, row)).then(follow);
    if (await run(change, current ? 'Rolled back' : 'Restored')) onClose();
  };
  const direct = current ? 'Roll back to this version' : 'Restore this version';
  const action = t(proposal.way === 'new' ? 'Request this version' : (proposal.button ?? direct));

  return (
    <Dialog
      width={1000}
      title={
        <InNamespace>
          {version.operation === 'DELETE' ? t('Deleted version: {name}', { name }) : t('Version: {name}', { name })}
        </InNamespace>
      }
      onCancel={onClose}
      footer={
        canWrite && (
          <Button
            type="primary"
            disabled={!restored || isSame === true || losesKey}
            loading={proposal.isBusy}
            onClick={() => void restore()}
          >
            {isSame ? t('This is what is published now') : action}
          </Button>
        )
      }
    >
      {former.isError && <Failure error={former.error} retry={() => void former.refetch()} />}
      {restored && (
        <>
          <Masked names={place}>
            <DiffView
              before={now?.content ?? ''}
              after={restored.content}
              format={restored.type}
              captions={[t('Published now'), t('This version')]}
            />
          </Masked>
          <FieldChanges before={now} after={restored} />
        </>
      )}
      {canWrite && gray && (
        <Alert
          type="warning"
          showIcon
          className="gap-above"
          title={t('This version was a gray release. Rolling back publishes it to all clients.')}
        />
      )}
      {canWrite && grays.length > 0 && (
        <Alert
          type="warning"
          showIcon
          className="gap-above"
          title={t('Clients of gray releases keep their content.')}
        />
      )}
      {canWrite && restored && !isSame && <AppsAffectedByChange place={place} />}
      {canWrite && restored && !isSame && <RequestChoice proposal={proposal} now="Publish now" />}
      {canWrite && losesKey && (
        <Alert
          type="error"
          showIcon
          className="gap-above"
          title={t(
            'This version is encrypted, and a request cannot carry its key. Roll back the request that changed it, or let a user of an exempt role publish it.',
          )}
        />
      )}
    </Dialog>
  );
}
