import { useQuery } from '@tanstack/react-query';
import { Button, Empty } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { baseOf, configSubject, endGrayRelease, releaseGray } from '../../api/configs';
import { listRequests, readRequest } from '../../api/review';
import type { ConfigKey, GrayRelease, StoredConfig } from '../../api/types';
import { unlessChanged } from '../../api/versions';
import { needsApproval, useScope, useSession } from '../../app/session';
import { useSeen } from '../../components/changes/useSeen';
import { configPath, requestPath } from '../../components/navigation/paths';
import { Time } from '../../components/time/Time';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation } from '../../i18n';
import { GrayDialog } from './GrayDialog';
import { GrayDifferences } from './GrayDifferences';
import { GrayRule } from './GrayRule';
import { PromoteDialog } from './PromoteDialog';
import { useFollow } from './useFollow';

interface Props {
  place: ConfigKey;
  stored: StoredConfig;
  release: GrayRelease;
}

/** Contents that only some clients receive. */
export function GrayTab({ place, ...stored }: StoredConfig & { place: ConfigKey }) {
  const { current, grays } = stored;
  const { t } = useTranslation();
  const { canWrite } = useSession();
  const isReviewed = needsApproval(useScope(), place.namespaceId);
  if (grays.length === 0) {
    return (
      <Empty
        className="empty"
        image={Empty.PRESENTED_IMAGE_SIMPLE}
        description={
          isReviewed
            ? t(
                'All clients receive the same content. In this protected namespace, a gray release starts at an approved change request.',
              )
            : t('All clients receive the same content. A gray release gives another content to a few of them.')
        }
      >
        {canWrite && current && !isReviewed && (
          <Link to={`${configPath(place)}&gray=true`}>{t('Start a gray release')}</Link>
        )}
      </Empty>
    );
  }
  return grays.map((release) => <Release key={release.name} place={place} stored={stored} release={release} />);
}

/** Returns the waiting request that proposes the content of a gray release; null for none. */
async function findRequest({ namespaceId, groupName, dataId }: ConfigKey, release: GrayRelease) {
  if (release.kind === 'tag') return null;
  const pending = await listRequests({ namespaceId, pending: true });
  const released = await Promise.all(pending.filter((one) => one.gray !== undefined).map((one) => readRequest(one.id)));
  return (
    released.find(({ changes }) =>
      changes.some((one) => one.groupName === groupName && one.dataId === dataId && one.after?.md5 === release.md5),
    ) ?? null
  );
}

function Release({ place, stored, release }: Props) {
  const { current } = stored;
  const { t } = useTranslation();
  const { canWrite, isAdmin, username } = useSession();
  const isReviewed = needsApproval(useScope(), place.namespaceId);
  const confirm = useConfirm();
  const [, follow] = useFollow();
  const [dialog, setDialog] = useState<'widen' | 'promote' | null>(null);
  const close = () => setDialog(null);
  const { data: request, isFetched } = useQuery({
    queryKey: ['requests', 'released', place, release.md5],
    queryFn: () => findRequest(place, release),
  });
  // A step here would tear the configurations of a request apart.
  const hasSteps = canWrite && isFetched && !request;

  const end = () =>
    confirm({
      title: t('End this gray release?'),
      effect: (
        <>
          <p>
            {current
              ? t('These clients receive the content of all others again:')
              : t('There is no content for all clients, so these clients then get none:')}
          </p>
          <GrayRule release={release} />
        </>
      ),
      button: 'End it',
      done: 'Ended',
      change: () =>
        unlessChanged(configSubject(place), stored, () => endGrayRelease(baseOf(place, stored), release)).then(follow),
    });

  return (
    <section className="card">
      <header>
        <GrayRule release={release} />
        <span className="muted">
          <Time at={release.modifyTime} />
        </span>
        <span className="actions">
          {request && (
            <Link to={requestPath(request)}>{t('Its next steps are at request #{id}', { id: request.id })}</Link>
          )}
          {canWrite && (isReviewed ? isAdmin && username !== '' : hasSteps) && (
            <Button onClick={end}>{t('End it')}</Button>
          )}
          {hasSteps && !isReviewed && release.kind === 'address' && (
            <Button onClick={() => setDialog('widen')}>{t('Widen …')}</Button>
          )}
          {hasSteps && (
            <Button type="primary" onClick={() => setDialog('promote')}>
              {isReviewed ? t('Request for all …') : t('Publish to all')}
            </Button>
          )}
        </span>
      </header>
      {hasSteps && isReviewed && !isAdmin && (
        <div className="card-body muted">{t('In a protected namespace, only an administrator can end it here.')}</div>
      )}
      <GrayDifferences names={place} current={current} release={release} />
      {dialog === 'widen' && <WidenDialog place={place} stored={stored} release={release} onClose={close} />}
      {dialog === 'promote' && <PromoteDialog place={place} stored={stored} release={release} onClose={close} />}
    </section>
  );
}

function WidenDialog({ place, stored, release, onClose }: Props & { onClose: () => void }) {
  const [seen, save] = useSeen(stored, configSubject(place));
  return (
    <GrayDialog
      places={[place]}
      rule={(seen.grays.find((one) => one.name === release.name) ?? release).rule}
      release={(clients) => save(() => releaseGray(baseOf(place, seen), clients))}
      onClose={onClose}
    />
  );
}
