import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Badge } from 'antd';
import { addressOf } from '../../api/address';
import { searchInstances, type FoundInstance } from '../../api/services';
import { DataTable, type Paging } from '../../components/DataTable';
import { Name } from '../../components/Name';
import { servicePath } from '../../components/navigation/paths';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { CopyTag } from './copies';
import { GoneInstances } from './GoneInstances';

interface Props {
  address: string;
  paging: Paging;
  onPage: (paging: Paging) => void;
}

const pathOf = (one: FoundInstance) => `${servicePath(one)}&address=${encodeURIComponent(addressOf(one))}`;

/** The instances at an address, in all services and namespaces. */
export function FoundInstances({ address, paging, onPage }: Props) {
  const { t } = useTranslation();
  const query = { address, pageNo: paging.pageNo, pageSize: paging.pageSize };
  const found = useQuery({
    queryKey: ['services', 'search', query],
    queryFn: () => searchInstances(query),
    placeholderData: keepPreviousData,
  });
  return (
    <>
      <p className="muted">{t('Instances at this address, in all services and namespaces:')}</p>
      <DataTable<FoundInstance>
        query={found}
        paging={paging}
        onPage={onPage}
        rowKey={(one) => `${pathOf(one)} ${one.clusterName}`}
        empty={t('No instance has this address. End with a dot to find a network, as in 10.0.3.')}
        columns={[
          {
            title: t('Service'),
            render: (_, one) => <Name text={one.serviceName} to={pathOf(one)} />,
          },
          {
            title: t('Address'),
            render: (_, one) => (
              <>
                <span className="address">{plain(addressOf(one))}</span>
                <CopyTag origin={plain(one.copyFrom ?? '')} />
              </>
            ),
          },
          {
            title: t('State of instances'),
            render: (_, { healthy, enabled }) =>
              enabled ? (
                <Badge status={healthy ? 'success' : 'error'} text={healthy ? t('Healthy') : t('Unhealthy')} />
              ) : (
                <Badge status="warning" text={t('Switched off')} />
              ),
          },
          {
            title: t('Group'),
            className: 'minor',
            responsive: ['md'],
            render: (_, one) => <Name text={one.groupName} />,
          },
          {
            title: t('Namespace'),
            responsive: ['sm'],
            render: (_, one) => <Name text={one.namespaceId} />,
          },
        ]}
      />
      <GoneInstances search={found} />
    </>
  );
}
