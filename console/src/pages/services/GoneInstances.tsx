import { Alert } from 'antd';
import { addressOf } from '../../api/address';
import type { GoneInstance, Search } from '../../api/services';
import { DataTable, type Query } from '../../components/DataTable';
import { Name } from '../../components/Name';
import { servicePath } from '../../components/navigation/paths';
import { plain } from '../../components/text';
import { clock } from '../../components/time/time';
import { useTranslation } from '../../i18n';
import { reasonInWords } from './reasons';

const eventsPath = (one: GoneInstance) =>
  `${servicePath(one)}&tab=events&address=${encodeURIComponent(addressOf(one))}`;

/** The instances that were at an address, with the reason of their removal. */
export function GoneInstances({ search }: { search: Query<Search> }) {
  const { t } = useTranslation();
  if (!search.data) return null;
  const { gone, goneTruncated, silentNodes } = search.data;
  return (
    <>
      {silentNodes.length > 0 && (
        <Alert
          className="gap-below"
          type="warning"
          showIcon
          title={t('Events or reasons may be missing, because these nodes did not answer: {nodes}', {
            nodes: plain(silentNodes.join(', ')),
          })}
        />
      )}
      {gone.length > 0 && (
        <>
          <p className="muted">{t('Instances that are gone:')}</p>
          <DataTable<GoneInstance>
            query={{ ...search, data: gone }}
            rowKey={(one) => `${eventsPath(one)} ${one.clusterName}`}
            empty=""
            columns={[
              {
                title: t('Service'),
                render: (_, one) => <Name text={one.serviceName} to={eventsPath(one)} />,
              },
              {
                title: t('Address'),
                render: (_, one) => <span className="address">{plain(addressOf(one))}</span>,
              },
              { title: t('When'), className: 'one-line', render: (_, one) => clock(one.time) },
              {
                title: t('Reason'),
                className: 'breaking',
                render: (_, one) => plain(reasonInWords(one.reason, t)),
              },
              {
                title: t('Namespace'),
                responsive: ['md'],
                render: (_, one) => <Name text={one.namespaceId} />,
              },
            ]}
          />
        </>
      )}
      {goneTruncated && <p className="muted">{t('Instances may be left out; narrow the address.')}</p>}
    </>
  );
}
