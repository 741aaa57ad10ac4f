import { PlusOutlined } from '@ant-design/icons';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Button, Checkbox, Tag, Tooltip } from 'antd';
import { useState } from 'react';
import { listServices, type ServiceFilter } from '../api/services';
import type { ServiceSummary } from '../api/types';
import { useScope, useSession } from '../app/session';
import { DataTable } from '../components/DataTable';
import { Heading } from '../components/navigation/Heading';
import { Name } from '../components/Name';
import { InNamespace } from '../components/NamespaceTag';
import { servicePath } from '../components/navigation/paths';
import { SearchField } from '../components/forms/SearchField';
import { useUrlState } from '../components/navigation/useUrlState';
import { useTranslation } from '../i18n';
import { FirstInstance } from './services/FirstInstance';
import { FoundInstances } from './services/FoundInstances';
import { InstanceCounts } from './services/InstanceCounts';
import { ServiceDialog } from './services/ServiceDialog';
import { NO_USABLE, StateFilter } from './services/StateFilter';

const INITIAL = {
  name: '',
  group: '',
  address: '',
  state: '',
  withInstances: false,
  sort: 'GROUP',
  descending: false,
  pageNo: 1,
  pageSize: 20,
};

export default function ServicesPage() {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const { canWrite } = useSession();
  const [{ address, ...filter }, setFilter] = useUrlState(INITIAL);
  const [isCreating, setCreating] = useState(false);
  const withoutUsable = filter.state === NO_USABLE;
  const query = {
    namespaceId,
    ...filter,
    withoutUsable,
    state: (!withoutUsable && filter.state) || undefined,
  } as ServiceFilter;
  const findsAddress = address.trim() !== '';
  const services = useQuery({
    queryKey: ['services', 'list', query],
    queryFn: () => listServices(query),
    placeholderData: keepPreviousData,
    enabled: !findsAddress,
  });
  const isFiltered = filter.name !== '' || filter.group !== '' || filter.state !== '' || filter.withInstances;

  return (
    <>
      <Heading title={<InNamespace>{t('Services')}</InNamespace>}>
        {canWrite && (
          <Button type="primary" icon={<PlusOutlined />} onClick={() => setCreating(true)}>
            {t('New service')}
          </Button>
        )}
      </Heading>
      <div className="filters">
        <SearchField
          main
          value={filter.name}
          label={t('Service')}
          onSearch={(name) => setFilter({ name, address: '' })}
        />
        <SearchField value={filter.group} label={t('Group')} onSearch={(group) => setFilter({ group, address: '' })} />
        <SearchField
          value={address}
          label={t('IP or IP:port')}
          onSearch={(wanted) => setFilter({ address: wanted, name: '', group: '', state: '', withInstances: false })}
        />
        <StateFilter ofServices value={filter.state} onChange={(state) => setFilter({ state, address: '' })} />
        <Checkbox
          checked={filter.withInstances}
          onChange={({ target }) => setFilter({ withInstances: target.checked, address: '' })}
        >
          {t('Only with instances')}
        </Checkbox>
      </div>
      {findsAddress ? (
        <FoundInstances address={address} paging={filter} onPage={setFilter} />
      ) : (
        <DataTable<ServiceSummary>
          query={services}
          paging={filter}
          onPage={setFilter}
          sorting={filter}
          onSort={setFilter}
          rowKey={servicePath}
          empty={isFiltered ? t('No service fits. Search for less, or in another namespace.') : <FirstInstance />}
          columns={[
            {
              key: 'NAME',
              sorter: true,
              title: t('Service'),
              render: (_, one) => <Name text={one.serviceName} to={servicePath(one)} />,
            },
            {
              key: 'GROUP',
              sorter: true,
              title: t('Group'),
              className: 'minor',
              responsive: ['sm'],
              render: (_, one) => <Name text={one.groupName} />,
            },
            {
              key: 'CALLABLE',
              sorter: true,
              title: t('Usable instances'),
              render: (_, one) => <InstanceCounts service={one} />,
            },
            { title: t('Clusters'), responsive: ['md'], dataIndex: 'clusterCount', align: 'right' },
            {
              key: 'protected',
              title: <span className="unseen">{t('Protected')}</span>,
              render: (_, one) =>
                one.isProtected && (
                  <Tooltip
                    trigger={['hover', 'focus']}
                    title={t('Too few instances are healthy, so clients get all of them, also unhealthy ones.')}
                  >
                    <Tag color="orange" tabIndex={0}>
                      {t('Protected')}
                    </Tag>
                  </Tooltip>
                ),
            },
          ]}
        />
      )}
      {isCreating && <ServiceDialog onClose={() => setCreating(false)} />}
    </>
  );
}
