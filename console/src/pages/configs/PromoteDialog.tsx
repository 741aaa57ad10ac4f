import { useState } from 'react';
import { promoteGray } from '../../api/configs';
import { ApiError } from '../../api/http';
import type { ConfigDetail, ConfigKey, GrayRelease } from '../../api/types';
import { Dialog } from '../../components/Dialog';
import { InNamespace } from '../../components/NamespaceTag';
import { useAction } from '../../components/useAction';
import { useGrayConsent } from '../../components/useGrayConsent';
import { useTranslation } from '../../i18n';
import { RequestChoice } from '../requests/RequestChoice';
import { useProposal } from '../requests/useProposal';
import { AppsAffectedByChange } from './AffectedApps';
import { GrayDifferences, isOvertaken } from './GrayDifferences';
import { useFollow } from './useFollow';

interface Props {
  place: ConfigKey;
  current: ConfigDetail | null;
  release: GrayRelease;
  onClose: () => void;
}

/** Makes a gray release the content of all clients. */
export function PromoteDialog({ place, current, release: latest, onClose }: Props) {
  // A live update must not swap the content between the user's look and click.
  const [release, setRelease] = useState(latest);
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
      await promoteGray(place, release, undoes);
    } catch (error) {
      if (error instanceof ApiError && error.coded?.values['topic'] === 'overtaken') setWarned(true);
      if (error instanceof ApiError && error.status === 409 && latest.md5 !== release.md5) {
        setRelease(latest);
        throw new Error(t('The gray release has changed meanwhile. Look at it again.'), {
          cause: error,
        });
      }
      throw error;
    }
    follow();
  };
  const send = async () => {
    if (!proposal.isDirect) {
      const { groupName, dataId } = place;
      const baseMd5 = current?.md5 ?? '';
      await proposal.send([{ groupName, dataId, content: release.content, baseMd5 }]);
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
