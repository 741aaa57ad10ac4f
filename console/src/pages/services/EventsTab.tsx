import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Alert, Badge, Select, type BadgeProps } from 'antd';
import { Link } from 'react-router';
import { listEvents, type EventReason, type InstanceEvent } from '../../api/instanceEvents';
import type { ServiceKey } from '../../api/types';
import { DataTable } from '../../components/DataTable';
import { UnseenNodes } from '../../components/status/Departures';
import { configPath } from '../../components/navigation/paths';
import { SearchField } from '../../components/forms/SearchField';
import { plain, withPort } from '../../components/text';
import { clock, span } from '../../components/time/time';
import { useUrlState } from '../../components/navigation/useUrlState';
import { useTranslation, type Text } from '../../i18n';
import { reasonInWords } from './reasons';
import { RefusedClients } from './RefusedClients';

type Kind = InstanceEvent['event'];

const KINDS: Record<Kind, [Text, NonNullable<BadgeProps['status']>]> = {
  REGISTERED: ['Registered', 'success'],
  REMOVED: ['Removed', 'default'],
  UNHEALTHY: ['Unhealthy', 'error'],
  HEALTHY: ['Healthy again', 'success'],
  DISABLED: ['Switched off', 'warning'],
  ENABLED: ['Switched on', 'success'],
  UNCONFIRMED: ['Unconfirmed', 'warning'],
  CONFIRMED: ['Confirmed again', 'success'],
};

const INITIAL = { address: '', event: '', oldestFirst: false, pageNo: 1, pageSize: 20 };

/** Events of the instances of a service, with their reasons. */
export function EventsTab({ place }: { place: ServiceKey }) {
  const { t } = useTranslation();
  const [filter, setFilter] = useUrlState(INITIAL);
  const query = {
    namespaceId: place.namespaceId,
    // With its group, because the name itself may contain @@.
    serviceName: `${place.groupName}@@${place.serviceName}`,
    ...filter,
    event: (filter.event || undefined) as Kind | undefined,
  };
  const events = useQuery({
    queryKey: ['services', 'events', query],
    queryFn: async () => {
      const page = await listEvents(query);
      return { ...page, pageItems: page.pageItems.map((one, row) => ({ ...one, row })) };
    },
    placeholderData: keepPreviousData,
  });
  const silent = events.data?.silentNodes ?? [];
  return (
    <>
      <div className="filters">
        <SearchField value={filter.address} label={t('IP or IP:port')} onSearch={(address) => setFilter({ address })} />
        <Select
          className="search"
          aria-label={t('Event')}
          value={filter.event}
          onChange={(event) => setFilter({ event })}
          options={[
            { value: '', label: t('All events') },
            ...Object.entries(KINDS).map(([value, [label]]) => ({ value, label: t(label) })),
          ]}
        />
      </div>
      <RefusedClients refusals={events.data?.refusedClients ?? []} />
      {silent.length > 0 && (
        <Alert
          className="gap-below"
          type="warning"
          showIcon
          title={t('Events or reasons may be missing, because these nodes did not answer: {nodes}', {
            nodes: plain(silent.join(', ')),
          })}
        />
      )}
      <DataTable<InstanceEvent & { row: number }>
        query={events}
        paging={filter}
        onPage={setFilter}
        sorting={{ sort: 'time', descending: !filter.oldestFirst }}
        onSort={({ descending }) => setFilter({ oldestFirst: !descending })}
        rowKey="row"
        empty={t('No such event is known. Nodes keep the latest ones while they run.')}
        columns={[
          {
            key: 'time',
            sorter: true,
            title: t('When'),
            className: 'one-line',
            render: (_, one) => clock(one.time),
          },
          {
            title: t('Address'),
            render: (_, one) => <span className="address">{withPort(one)}</span>,
          },
          {
            title: t('Event'),
            className: 'one-line',
            render: (_, { event }) => <Badge status={KINDS[event][1]} text={t(KINDS[event][0])} />,
          },
          {
            title: t('Reason'),
            className: 'breaking',
            render: (_, one) => (
              <>
                <Reason reason={one.reason} />
                {one.change && <Change change={one.change} />}
              </>
            ),
          },
          {
            title: t('Node'),
            className: 'minor',
            responsive: ['md'],
            render: (_, one) => plain(one.node),
          },
        ]}
      />
      <UnseenNodes nodes={(events.data?.nodesWithoutChanges ?? []).filter((node) => !silent.includes(node))} />
    </>
  );
}

function Change({ change: { namespaceId, groupName, dataId, afterMillis } }: Required<Pick<InstanceEvent, 'change'>>) {
  const { t } = useTranslation();
  return (
    <Link to={`${configPath({ namespaceId, groupName, dataId })}&tab=history`}>
      {t('A client at this address received a change of {name} and disconnected {time} later.', {
        name: plain(dataId),
        time: span(afterMillis, t),
      })}
    </Link>
  );
}

function Reason({ reason }: { reason: EventReason }) {
  const { t } = useTranslation();
  const brief = (agent: string) => (agent.startsWith('Mozilla/') ? t('Web browser') : agent);
  const client = reason.type === 'REQUEST' ? [reason.app, brief(reason.agent), reason.connection] : [];
  return (
    <>
      {plain(reasonInWords(reason, t))}
      <div className="muted">{plain(client.filter((part) => part !== '').join(' · '))}</div>
    </>
  );
}
