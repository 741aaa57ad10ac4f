import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { listLocks, type Lock } from '../api/locks';
import { DataTable } from '../components/DataTable';
import { Heading } from '../components/navigation/Heading';
import { Name } from '../components/Name';
import { SearchField } from '../components/forms/SearchField';
import { plain } from '../components/text';
import { useTranslation } from '../i18n';

const POLL_MILLIS = 3_000;

export default function LocksPage() {
  const { t } = useTranslation();
  const [query, setQuery] = useState({ search: '', pageNo: 1, pageSize: 20 });
  const locks = useQuery({
    queryKey: ['locks', query],
    queryFn: () => listLocks(query),
    placeholderData: keepPreviousData,
    refetchInterval: POLL_MILLIS,
  });
  const ownerOf = ({ owner, app }: Lock) => {
    if (owner === undefined) return t('Reserved for the first waiting client');
    const names = [app, owner].filter(Boolean).join(' · ');
    return names === '' ? t('A client without an owner id') : <Name text={names} />;
  };
  return (
    <>
      <Heading title={t('Locks')} />
      <div className="filters">
        <SearchField
          value={query.search}
          label={t('Lock key')}
          onSearch={(search) => setQuery({ ...query, search, pageNo: 1 })}
        />
      </div>
      <DataTable<Lock>
        query={locks}
        paging={query}
        onPage={(paging) => setQuery({ ...query, ...paging })}
        rowKey={(one) => `${one.type} ${one.key}`}
        empty={t('No lock was found. A lock is listed while a client holds it or waits for it.')}
        columns={[
          { title: t('Lock key'), render: (_, one) => <Name text={one.key} /> },
          { title: t('Kind'), dataIndex: 'type', responsive: ['sm'] },
          { title: t('Held by'), render: (_, one) => ownerOf(one) },
          { title: t('Address'), responsive: ['md'], render: (_, one) => plain(one.ip ?? '–') },
          {
            title: t('Lease duration in seconds'),
            align: 'right',
            responsive: ['sm'],
            render: (_, { leaseMillis }) => (leaseMillis === undefined ? '–' : leaseMillis / 1000),
          },
          {
            title: t('Seconds left'),
            align: 'right',
            responsive: ['md'],
            render: (_, { remainingMillis }) =>
              remainingMillis === undefined ? '–' : Math.floor(remainingMillis / 1000),
          },
          { title: t('Waiting clients'), dataIndex: 'waiters', align: 'right' },
        ]}
      />
      <p className="muted">
        {t(
          'The address is missing if the holder has disconnected or its node does not answer. Without a leader, the time left is unknown.',
        )}
      </p>
    </>
  );
}
