import { readStored, removeConfigs } from '../../api/configs';
import type { ConfigSummary } from '../../api/types';
import { useScope } from '../../app/session';
import { useSeen } from '../../components/changes/useSeen';
import { Dialog } from '../../components/actions/Dialog';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { clock } from '../../components/time/time';
import { useAction } from '../../components/actions/useAction';
import { useTranslation } from '../../i18n';
import { placeOf } from '../requests/places';
import { RequestChoice } from '../requests/RequestChoice';
import { useProposal } from '../requests/useProposal';
import { AppsAffectedByChange } from './AffectedApps';

const SHOWN = 8;

interface Props {
  configs: ConfigSummary[];
  onClose: () => void;
}

/** Returns the current rows of the configurations that still exist. */
async function readAgain(configs: ConfigSummary[]): Promise<ConfigSummary[] | null> {
  const rows = configs.map(async (one) => {
    const { current, grays, digest } = await readStored(one);
    return current ? [{ ...one, ...current, grayCount: grays.length, digest }] : [];
  });
  const found = (await Promise.all(rows)).flat();
  return found.length > 0 ? found : null;
}

const describe = (configs: ConfigSummary[]) =>
  Object.fromEntries(
    configs.map(({ modifyTime, type, desc, appName, grayCount, ...name }) => [
      placeOf(name),
      { changed: clock(modifyTime), type, desc, appName, grayCount },
    ]),
  );

/** Removes all selected configurations, or none of them. */
export function DeleteDialog({ configs: selected, onClose }: Props) {
  const { t } = useTranslation();
  const run = useAction();
  const { namespaceId } = useScope();
  const [configs, save] = useSeen(selected, { read: () => readAgain(selected), describe });
  const proposal = useProposal(namespaceId, configs);
  const only = configs.length === 1 ? configs[0] : undefined;

  const edits = configs.map(({ groupName, dataId, digest }) => ({
    groupName,
    dataId,
    remove: true,
    baseDigest: digest,
  }));
  const propose = () => proposal.open(() => save(() => proposal.store(edits)));
  const remove = () =>
    proposal.attempt.run(async () => {
      if (await run(() => save(removeConfigs), 'Deleted')) onClose();
    });

  return (
    <Dialog
      title={
        <InNamespace>
          {t('Delete {count} {count:configuration|configurations}?', { count: configs.length })}
        </InNamespace>
      }
      okText={t(proposal.button ?? 'Delete')}
      okButtonProps={{ danger: proposal.isDirect, loading: proposal.isBusy }}
      onOk={proposal.isDirect ? remove : propose}
      onCancel={onClose}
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
      <RequestChoice proposal={proposal} now="Delete now" />
    </Dialog>
  );
}
