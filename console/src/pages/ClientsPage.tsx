import { keepPreviousData, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { listClients, type Client } from '../api/clients';
import { useScope } from '../app/session';
import { DataTable } from '../components/DataTable';
import { Heading } from '../components/navigation/Heading';
import { Name } from '../components/Name';
import { configPath, servicePath } from '../components/navigation/paths';
import { SearchField } from '../components/forms/SearchField';
import { plain } from '../components/text';
import { useUrlState } from '../components/navigation/useUrlState';
import { useTranslation } from '../i18n';

/** No event tells that a client has connected. */
const POLL_MILLIS = 5_000;

const INITIAL = { search: '', pageNo: 1, pageSize: 20 };

export default function ClientsPage() {
  const { t } = useTranslation();
  const [filter, setFilter] = useUrlState(INITIAL);
  const clients = useQuery({
    queryKey: ['services', 'clients', filter],
    queryFn: () => listClients(filter),
    placeholderData: keepPreviousData,
    refetchInterval: POLL_MILLIS,
  });
  return (
    <>
      <Heading title={t('Clients')} note={t('What each program has registered, subscribes to and listens to')} />
      {clients.data?.pageItems.some((one) => one.app === '' && one.grpcPorts.length > 0) && (
        <p className="muted">
          {t(
            'A program without an application name has one row for each gRPC connection. To name a Java program, start it with -Dproject.name=NAME.',
          )}
        </p>
      )}
      <div className="filters">
        <SearchField
          main
          value={filter.search}
          label={t('Address or application')}
          onSearch={(search) => setFilter({ search })}
        />
      </div>
      <DataTable<Client>
        query={clients}
        paging={filter}
        onPage={setFilter}
        rowKey={(one) => JSON.stringify([one.ip, one.app, one.byAddress, one.grpcPorts])}
        empty={
          filter.search === ''
            ? t('No client is connected, and none listens.')
            : t('No client has such an address or application.')
        }
        expandable={{
          expandedRowRender: (one) => <Interests client={one} />,
          expandRowByClick: true,
          columnTitle: <span className="unseen">{t('All details')}</span>,
        }}
        columns={[
          { title: t('Application'), render: (_, one) => <Name text={one.app || '–'} /> },
          { title: t('Address'), render: (_, one) => <span className="address">{plain(one.ip)}</span> },
          {
            title: t('Connection'),
            responsive: ['sm'],
            render: (_, { byAddress, grpcPorts }) => {
              if (byAddress) return t('None: registered by address');
              if (grpcPorts.length === 0) return 'HTTP';
              return t('gRPC from port {ports}', { ports: grpcPorts.join(', ') });
            },
          },
          {
            title: t('Node'),
            responsive: ['md'],
            render: (_, { nodes }) =>
              nodes.length === 0
                ? '–'
                : nodes.map((node) => (
                    <div key={node} className="address">
                      {plain(node)}
                    </div>
                  )),
          },
          { title: t('Version'), responsive: ['md'], render: (_, one) => plain(one.agent || '–') },
          {
            title: t('Registered'),
            align: 'right',
            responsive: ['sm'],
            render: (_, one) => one.registered.length,
          },
          {
            title: t('Subscribed'),
            align: 'right',
            responsive: ['sm'],
            render: (_, one) => one.subscribed.length,
          },
          {
            title: t('Listens to'),
            align: 'right',
            responsive: ['sm'],
            render: (_, one) => one.listened.length,
          },
        ]}
      />
    </>
  );
}

function Interests({ client }: { client: Client }) {
  const { t } = useTranslation();
  const services = (list: Client['registered']) =>
    list.map((one) => (
      <Link key={servicePath(one)} to={servicePath(one)}>
        {plain(one.serviceName)} <Place at={one} />
      </Link>
    ));
  return (
    <div className="interests">
      <Column title={t('Registered')}>{services(client.registered)}</Column>
      <Column title={t('Subscribed')}>{services(client.subscribed)}</Column>
      <Column title={t('Listens to')}>
        {client.listened.map((one) => (
          <Link key={configPath(one)} to={configPath(one)}>
            {plain(one.dataId)} <Place at={one} />
          </Link>
        ))}
      </Column>
    </div>
  );
}

function Place({ at }: { at: { namespaceId: string; groupName: string } }) {
  const { namespaces } = useScope();
  const namespace = namespaces.find((one) => one.namespace === at.namespaceId);
  const isPublic = at.namespaceId === '' || at.namespaceId === 'public';
  const parts = isPublic ? [at.groupName] : [at.groupName, namespace?.namespaceShowName ?? at.namespaceId];
  return <span className="muted">{plain(parts.join(' · '))}</span>;
}

function Column({ title, children }: { title: string; children: ReactNode[] }) {
  return (
    <div>
      <b>{title}</b>
      {children.length === 0 ? <span className="muted">–</span> : children}
    </div>
  );
}
