import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Segmented } from 'antd';
import { listAudit, type AuditEntry } from '../../api/access';
import { DataTable } from '../../components/DataTable';
import { SearchField } from '../../components/SearchField';
import { plain } from '../../components/text';
import { clock } from '../../components/time';
import { useUrlState } from '../../components/useUrlState';
import { useTranslation } from '../../i18n';

const INITIAL = { user: '', text: '', subject: '', pageNo: 1, pageSize: 20 };

/** Audit trail: changes with their authors. */
export function AuditTab() {
  const { t } = useTranslation();
  const [filter, setFilter] = useUrlState(INITIAL);
  const entries = useQuery({
    queryKey: ['access', 'audit', filter],
    queryFn: () => listAudit(filter),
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
      <DataTable<AuditEntry>
        query={entries}
        paging={filter}
        onPage={setFilter}
        rowKey="number"
        empty={t('No such change is recorded.')}
        columns={[
          { title: t('When'), className: 'one-line', render: (_, one) => clock(one.at) },
          { title: t('User'), render: (_, one) => plain(t.user(one.user) || '–') },
          { title: t('Address'), responsive: ['sm'], render: (_, one) => plain(one.ip) },
          {
            title: t('Change'),
            className: 'breaking',
            render: (_, one) => plain(t.field(one, 'change')),
          },
        ]}
      />
    </>
  );
}
