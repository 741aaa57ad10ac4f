import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import { configSubject, listListeningClients, removeConfigs } from '../../api/configs';
import type { ConfigKey, StoredConfig } from '../../api/types';
import { useSeen } from '../../components/changes/useSeen';
import { Dialog } from '../../components/actions/Dialog';
import { InNamespace } from '../../components/NamespaceTag';
import { listPath } from '../../components/navigation/paths';
import { plain } from '../../components/text';
import { useAction } from '../../components/actions/useAction';
import { useTranslation } from '../../i18n';
import { RequestChoice } from '../requests/RequestChoice';
import { useProposal } from '../requests/useProposal';
import { AppsAffectedByChange } from './AffectedApps';

interface Props {
  place: ConfigKey;
  stored: StoredConfig;
  onClose: () => void;
}

/** Deletes the configuration of the page, and says first how many clients listen to it. */
export function RemoveDialog({ place, stored, onClose }: Props) {
  const { t } = useTranslation();
  const run = useAction();
  const navigate = useNavigate();
  const proposal = useProposal(place.namespaceId, [place]);
  const [isBusy, setBusy] = useState(false);
  const [{ current, grays, digest }, save] = useSeen(stored, configSubject(place));
  const listeners = useQuery({
    queryKey: ['configs', 'listeners', place, 'count'],
    queryFn: () => listListeningClients(place, 1, 1),
    gcTime: 0,
  }).data;
  const count = listeners ? listeners.totalCount - listeners.grayCount : '…';

  const remove = async () => {
    const { namespaceId, groupName, dataId } = place;
    if (!current) return;
    if (!proposal.isDirect) {
      await proposal.open(() => save(() => proposal.store([{ groupName, dataId, remove: true, baseDigest: digest }])));
      return;
    }
    setBusy(true);
    await run(
      () =>
        save(() => removeConfigs([{ id: current.id, digest }])).then(() => navigate(listPath('/configs', namespaceId))),
      'Deleted',
    );
    setBusy(false);
  };

  return (
    <Dialog
      title={<InNamespace>{t('Delete {name}?', { name: plain(place.dataId) })}</InNamespace>}
      okText={t(proposal.button ?? 'Delete')}
      okButtonProps={{ danger: proposal.isDirect, disabled: !current, loading: isBusy || proposal.isBusy }}
      onOk={remove}
      onCancel={onClose}
    >
      <p>
        {proposal.isDirect
          ? t('{count} {count:client listens|clients listen} to it, and will be told at once. The history stays.', {
              count,
            })
          : t('Nothing is deleted until the request is published. The history stays.')}{' '}
        {grays.length > 0 &&
          t(
            'A direct deletion keeps the gray releases, so their clients keep their content. A change request also ends them.',
          )}
      </p>
      <AppsAffectedByChange place={place} endsGrays={!proposal.isDirect} />
      <RequestChoice proposal={proposal} now="Delete now" />
    </Dialog>
  );
}
