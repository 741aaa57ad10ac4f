import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Alert, Grid, Segmented } from 'antd';
import { useState } from 'react';
import { listAudit, type AuditEntry } from '../../api/access';
import { DataTable } from '../../components/DataTable';
import { SearchField } from '../../components/forms/SearchField';
import { plain } from '../../components/text';
import { clock } from '../../components/time/time';
import { TimeField } from '../../components/time/TimeField';
import { useUrlState } from '../../components/navigation/useUrlState';
import { useTranslation } from '../../i18n';
import { GoBack, GoBackButton, type Origin } from '../rollback/GoBack';

const INITIAL = { user: '', text: '', subject: '', since: 0, until: 0, pageNo: 1, pageSize: 20 };

const isoOf = (millis: number) => (millis > 0 ? new Date(millis).toISOString() : '');

/** Audit trail: changes with their authors. */
export function AuditTab() {
  const { t } = useTranslation();
  const { sm } = Grid.useBreakpoint();
  const [filter, setFilter] = useUrlState(INITIAL);
  const [origin, setOrigin] = useState<Origin>();
  const entries = useQuery({
    queryKey: ['access', 'audit', filter],
    queryFn: () => listAudit({ ...filter, since: isoOf(filter.since), until: isoOf(filter.until) }),
    placeholderData: keepPreviousData,
  });
  return (
    <>
      <div className="filters">
        <SearchField
          value={filter.text}
          label={t('Name of what was changed')}
          onSearch={(text) => setFilter({ text })}
        />
        <SearchField value={filter.user} label={t('User or address')} onSearch={(user) => setFilter({ user })} />
        <Segmented
          aria-label={t('Show')}
          value={filter.subject}
          onChange={(subject) => setFilter({ subject })}
          options={[
            { value: '', label: t('All') },
            { value: 'configs', label: t('Configurations') },
            { value: 'others', label: t('All else') },
          ]}
        />
      </div>
      <div className="filters">
        <TimeField label={t('Since')} value={filter.since} onChange={(since) => setFilter({ since })} />
        <TimeField label={t('Until')} value={filter.until} onChange={(until) => setFilter({ until })} />
      </div>
      {entries.data?.missing.map((one) => (
        <Alert
          key={one.reason}
          type="warning"
          showIcon
          className="gap-below"
          title={t('The list is incomplete')}
          description={plain(t.field(one, 'reason'))}
        />
      ))}
      <DataTable<AuditEntry>
        query={entries}
        paging={filter}
        onPage={setFilter}
        rowKey="number"
        empty={t('No such change is recorded.')}
        columns={[
          { title: t('When'), className: 'one-line', render: (_, one) => clock(one.at) },
          { title: t('User'), render: (_, one) => plain(t.user(one.user) || '–') },
          {
            title: t('Address'),
            responsive: ['sm'],
            render: (_, one) =>
              !one.connectionIp || one.connectionIp === one.ip
                ? plain(one.ip)
                : t('{ip} via {connection}', { ip: plain(one.ip), connection: plain(one.connectionIp) }),
          },
          {
            title: t('Change'),
            className: 'breaking',
            render: (_, one) => plain(t.field(one, 'change')),
          },
          {
            title: <span className="unseen">{t('Actions')}</span>,
            render: (_, { config, user }) =>
              config && (
                <GoBackButton origin={{ ...config, at: config.began, user }} onClick={setOrigin} isCompact={!sm} />
              ),
          },
        ]}
      />
      <GoBack origin={origin} onClose={() => setOrigin(undefined)} />
    </>
  );
}
