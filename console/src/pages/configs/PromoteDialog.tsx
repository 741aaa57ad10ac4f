import { useState } from 'react';
import { baseOf, configSubject, promoteGray } from '../../api/configs';
import { ApiError } from '../../api/http';
import type { ConfigKey, GrayRelease, StoredConfig } from '../../api/types';
import { useSeen } from '../../components/changes/useSeen';
import { Dialog } from '../../components/actions/Dialog';
import { InNamespace } from '../../components/NamespaceTag';
import { useAction } from '../../components/actions/useAction';
import { useGrayConsent } from '../../components/actions/useGrayConsent';
import { useTranslation } from '../../i18n';
import { RequestChoice } from '../requests/RequestChoice';
import { useProposal } from '../requests/useProposal';
import { AppsAffectedByChange } from './AffectedApps';
import { GrayDifferences, isOvertaken } from './GrayDifferences';
import { useFollow } from './useFollow';

interface Props {
  place: ConfigKey;
  stored: StoredConfig;
  release: GrayRelease;
  onClose: () => void;
}

/** Makes a gray release the content of all clients. */
export function PromoteDialog({ place, stored, release: opened, onClose }: Props) {
  const [seen, save] = useSeen(stored, configSubject(place));
  const { current } = seen;
  const release = seen.grays.find((one) => one.name === opened.name) ?? opened;
  const { t } = useTranslation();
  const run = useAction();
  const [, follow] = useFollow();
  const proposal = useProposal(place.namespaceId, [place]);
  const consent = useGrayConsent(place, release.name);
  const [isBusy, setBusy] = useState(false);
  // Only the server knows when a gray release began that was widened since.
  const [isWarned, setWarned] = useState(false);
  const undoes = isWarned || isOvertaken(current, release);

  const promote = async () => {
    try {
      await save(() => promoteGray(baseOf(place, seen), release, undoes));
    } catch (error) {
      if (error instanceof ApiError && error.coded?.values['topic'] === 'overtaken') setWarned(true);
      throw error;
    }
    follow();
  };
  const send = async () => {
    if (!proposal.isDirect) {
      const { groupName, dataId } = place;
      const edit = { groupName, dataId, content: release.content, baseDigest: seen.digest };
      await proposal.open(() => save(() => proposal.store([edit])));
      return;
    }
    setBusy(true);
    if (await run(promote, 'Published')) onClose();
    else setBusy(false);
  };

  return (
    <Dialog
      width={1000}
      title={<InNamespace>{t('Publish this content to all clients?')}</InNamespace>}
      okText={t(proposal.button ?? 'Publish to all')}
      okButtonProps={{
        danger: undoes || consent.hasDoubts,
        disabled: consent.isBlocked,
        loading: isBusy || proposal.isBusy,
      }}
      onOk={send}
      onCancel={onClose}
    >
      <p>
        {proposal.isDirect || release.kind === 'address'
          ? t('It replaces the content of all others, and this gray release ends.')
          : t('It replaces the content of all others. The gray release for the tag stays.')}
      </p>
      {consent.question}
      <GrayDifferences names={place} current={current} release={release} undoes={undoes} />
      <AppsAffectedByChange place={place} />
      <RequestChoice proposal={proposal} now="Publish now" />
    </Dialog>
  );
}
