import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Button, Tag } from 'antd';
import { useState } from 'react';
import { listVersions } from '../../api/configs';
import { readEffects } from '../../api/review';
import type { ConfigKey, StoredConfig, Version } from '../../api/types';
import { useSession } from '../../app/session';
import { DataTable } from '../../components/DataTable';
import { UnseenNodes } from '../../components/status/Departures';
import { Failure } from '../../components/status/Failure';
import { authorOf, plain } from '../../components/text';
import { clock } from '../../components/time/time';
import { Time } from '../../components/time/Time';
import { useTranslation, type Text } from '../../i18n';
import { effectsOf } from './effects';
import { keyOf } from './stories';
import { useStories } from './useStories';
import { VersionDialog } from './VersionDialog';
import { VersionEffect } from './VersionEffect';
import { VersionStory } from './VersionStory';

const OPERATIONS: Record<Version['operation'], { text: Text; color: string }> = {
  INSERT: { text: 'Created', color: 'green' },
  UPDATE: { text: 'Changed', color: 'blue' },
  DELETE: { text: 'Deleted', color: 'red' },
};

/** No event tells that a client has disconnected. */
const EFFECTS_POLL_MILLIS = 4_000;

interface Props extends StoredConfig {
  place: ConfigKey;
}

/** The versions of a configuration: what was published when, and by whom. */
export function HistoryTab({ place, ...stored }: Props) {
  const { t } = useTranslation();
  const { canWrite } = useSession();
  const [paging, setPaging] = useState({ pageNo: 1, pageSize: 20 });
  const [shown, setShown] = useState<Version | null>(null);
  const history = useQuery({
    queryKey: ['configs', 'history', place, paging],
    queryFn: () => listVersions(place, paging.pageNo, paging.pageSize),
    placeholderData: keepPreviousData,
  });
  const stories = useStories(place, history.data?.pageItems ?? []);
  const effects = useQuery({
    queryKey: ['configs', 'effects', place],
    queryFn: () => readEffects(place),
    refetchInterval: EFFECTS_POLL_MILLIS,
  });
  const byVersion = effectsOf(history.data?.pageItems ?? [], effects.data?.versions ?? []);
  const hasRequests = [...(stories.data?.values() ?? [])].some((one) => one.requests.length > 0);
  // A row has the current content until another one is published, and then gets its number.
  const isShown = (one: Version) =>
    one.at === shown?.at && one.operation === shown.operation && one.gray?.name === shown.gray?.name;
  const version = shown?.row === undefined ? (history.data?.pageItems.filter(isShown).at(-1) ?? shown) : shown;
  return (
    <>
      <DataTable<Version>
        query={history}
        paging={paging}
        onPage={setPaging}
        rowKey={keyOf}
        empty={t('No history: it begins with the first publication.')}
        onRow={(one) => ({ onClick: () => setShown(one), className: 'clickable' })}
        columns={[
          {
            title: t('When'),
            render: (_, one) =>
              one.at === 0 ? (
                t('Before the history begins')
              ) : (
                <>
                  {clock(one.at)}{' '}
                  <span className="muted wide-only">
                    <Time at={one.at} />
                  </span>
                  <span className="muted narrow-only">{authorOf(one, t)}</span>
                </>
              ),
          },
          {
            title: t('Change'),
            render: (_, { operation, gray, row }) => (
              <span className="tags">
                {gray && operation === 'DELETE' ? (
                  <Tag>{t('Gray release ended')}</Tag>
                ) : (
                  <Tag color={OPERATIONS[operation].color}>{t(OPERATIONS[operation].text)}</Tag>
                )}
                {gray && <Tag color="gold">{`${t('Gray')} ${plain(gray.rule)}`}</Tag>}
                {row === undefined && <Tag>{t('Published now')}</Tag>}
              </span>
            ),
          },
          {
            title: t('Origin of the version'),
            render: (_, one) => <VersionStory story={stories.data?.get(keyOf(one))} />,
          },
          {
            title: t('Effect on clients'),
            hidden: byVersion.size === 0,
            render: (_, one) => <VersionEffect effect={byVersion.get(one)} />,
          },
          { title: t('By'), responsive: ['sm'], render: (_, one) => authorOf(one, t) },
          {
            key: 'open',
            align: 'right',
            render: (_, { row }) => (
              <Button type="link" size="small">
                {canWrite && row !== undefined ? t('Compare and roll back') : t('Compare')}
              </Button>
            ),
          },
        ]}
      />
      {hasRequests && (
        <p className="muted">{t('Change requests are matched to versions by publisher, time and content.')}</p>
      )}
      {effects.data && byVersion.size > 0 && (
        <p className="muted">
          {t(
            'Pharos knows which clients have disconnected since {time}. It cannot see whether an application has applied a content.',
            { time: clock(effects.data.since) },
          )}
        </p>
      )}
      <UnseenNodes nodes={effects.data?.silentNodes ?? []} />
      {effects.error && <p className="muted">{t('The effect on clients cannot be shown now.')}</p>}
      {stories.error && <Failure error={stories.error} retry={() => void stories.refetch()} />}
      {version && <VersionDialog place={place} stored={stored} version={version} onClose={() => setShown(null)} />}
    </>
  );
}
