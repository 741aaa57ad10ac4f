import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Button, Tag } from 'antd';
import { useState } from 'react';
import { listVersions } from '../../api/configs';
import type { ConfigDetail, ConfigKey, GrayRelease, Version } from '../../api/types';
import { useSession } from '../../app/session';
import { DataTable } from '../../components/DataTable';
import { Failure } from '../../components/Failure';
import { authorOf, plain } from '../../components/text';
import { clock } from '../../components/time';
import { Time } from '../../components/Time';
import { useTranslation, type Text } from '../../i18n';
import { keyOf } from './stories';
import { useStories } from './useStories';
import { VersionDialog } from './VersionDialog';
import { VersionStory } from './VersionStory';

const OPERATIONS: Record<Version['operation'], { text: Text; color: string }> = {
  INSERT: { text: 'Created', color: 'green' },
  UPDATE: { text: 'Changed', color: 'blue' },
  DELETE: { text: 'Deleted', color: 'red' },
};

interface Props {
  place: ConfigKey;
  current: ConfigDetail | null;
  grays: GrayRelease[];
}

/** The versions of a configuration: what was published when, and by whom. */
export function HistoryTab({ place, current, grays }: Props) {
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
      {stories.error && <Failure error={stories.error} retry={() => void stories.refetch()} />}
      {version && (
        <VersionDialog place={place} current={current} grays={grays} version={version} onClose={() => setShown(null)} />
      )}
    </>
  );
}
