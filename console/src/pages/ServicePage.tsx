import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Descriptions, Spin, Tabs, Tag, Tooltip } from 'antd';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import { ApiError } from '../api/http';
import { listInstances, listUnconfirmed, readService, removeService, serviceSubject } from '../api/services';
import type { ServiceDetail, ServiceKey } from '../api/types';
import { unlessChanged } from '../api/versions';
import { resourceOf } from '../app/rights';
import { RightsFor } from '../app/RightsFor';
import { useScope, useSession } from '../app/session';
import { Failure } from '../components/status/Failure';
import { Heading } from '../components/navigation/Heading';
import { Metadata } from '../components/forms/Metadata';
import { InNamespace } from '../components/NamespaceTag';
import { listPath } from '../components/navigation/paths';
import { RemoveUnconfirmed } from '../components/status/RemoveUnconfirmed';
import { SearchField } from '../components/forms/SearchField';
import { plain } from '../components/text';
import { useConfirm } from '../components/actions/useConfirm';
import { useUrlState } from '../components/navigation/useUrlState';
import { useTranslation } from '../i18n';
import { ClusterSection } from './services/ClusterSection';
import { DependenciesTab } from './services/DependenciesTab';
import { EventsTab } from './services/EventsTab';
import { InstanceCounts } from './services/InstanceCounts';
import { NewInstanceDialog } from './services/NewInstanceDialog';
import { ServiceDialog } from './services/ServiceDialog';
import { StateFilter } from './services/StateFilter';
import { SubscribersTab } from './services/SubscribersTab';

const INITIAL = { groupName: 'DEFAULT_GROUP', serviceName: '', tab: 'instances' };
const NO_FILTER = { address: '', state: '' };

/** The code of the answer for a service that does not exist. */
const NO_SERVICE = 21008;

export default function ServicePage() {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const [{ tab, ...names }, setState] = useUrlState(INITIAL);
  const key = { namespaceId, ...names };
  const service = useQuery({
    queryKey: ['services', 'one', key],
    queryFn: () => readService(key),
  });
  if (service.isPending) return <Spin className="page-spin" delay={250} />;
  const isGone = service.error instanceof ApiError && service.error.code === NO_SERVICE;
  if (isGone || !service.data) {
    return (
      <>
        <Heading title={<InNamespace>{plain(key.serviceName)}</InNamespace>} back="/services" />
        {isGone ? (
          <>
            <p>{t('This service does not exist now. These are its last events.')}</p>
            <EventsTab place={key} />
            <h2>{t('Dependencies')}</h2>
            <DependenciesTab place={key} />
          </>
        ) : (
          <Failure error={service.error} retry={() => void service.refetch()} />
        )}
      </>
    );
  }
  return (
    <RightsFor resource={resourceOf('naming', { ...key, name: key.serviceName })}>
      <Summary place={key} service={service.data} />
      <Tabs
        destroyOnHidden
        activeKey={tab}
        onChange={(next) => setState({ tab: next })}
        items={[
          {
            key: 'instances',
            label: t('Instances'),
            children: <Clusters place={key} service={service.data} />,
          },
          { key: 'events', label: t('Events'), children: <EventsTab place={key} /> },
          {
            key: 'dependencies',
            label: t('Dependencies'),
            children: <DependenciesTab place={key} />,
          },
          {
            key: 'subscribers',
            label: t('Subscribers'),
            children: <SubscribersTab place={key} />,
          },
        ]}
      />
    </RightsFor>
  );
}

interface Props {
  place: ServiceKey;
  service: ServiceDetail;
}

function Summary({ place, service }: Props) {
  const { t } = useTranslation();
  const { canWrite } = useSession();
  const navigate = useNavigate();
  const confirm = useConfirm();
  const [isEditing, setEditing] = useState(false);
  const [isAdding, setAdding] = useState(false);
  const instances = useQuery({
    queryKey: ['services', 'count', place],
    queryFn: () => listInstances({ ...place, pageSize: 1 }),
  });
  const counts = instances.data?.service;
  const count = counts?.instanceCount ?? 0;
  // The server derives the kind from the instances, so a service without any has none.
  const kind = service.ephemeral === false ? t('Persistent') : t('Ephemeral');

  const remove = () =>
    confirm({
      title: t('Delete {name}?', { name: plain(place.serviceName) }),
      effect: t('Its settings go too.'),
      button: 'Delete',
      done: 'Deleted',
      change: async () => {
        await unlessChanged(serviceSubject(place), service, removeService);
        await navigate(listPath('/services', place.namespaceId));
      },
    });

  return (
    <>
      <Heading
        title={<InNamespace>{plain(place.serviceName)}</InNamespace>}
        back="/services"
        note={<Tag>{plain(place.groupName)}</Tag>}
      >
        {canWrite && (
          <>
            <Tooltip
              title={
                count > 0 &&
                t('It still has {count} {count:instance|instances}. It can be deleted when they are gone.', { count })
              }
            >
              <Button danger disabled={instances.isPending || count > 0} onClick={remove}>
                {t('Delete')}
              </Button>
            </Tooltip>
            <Button onClick={() => setEditing(true)}>{t('Edit')}</Button>
            <Button onClick={() => setAdding(true)}>{t('Add a persistent instance')}</Button>
          </>
        )}
      </Heading>
      <Descriptions
        size="small"
        column={{ xs: 1, md: 2, xl: 4 }}
        className="summary"
        items={[
          {
            key: 'counts',
            label: t('Usable instances'),
            children: <span>{counts && <InstanceCounts service={counts} />}</span>,
          },
          {
            key: 'threshold',
            label: t('Protection threshold'),
            children: service.protectThreshold,
          },
          {
            key: 'metadata',
            label: t('Metadata'),
            children: <Metadata values={service.metadata} />,
          },
          {
            key: 'kind',
            label: t('Kind'),
            children: count === 0 ? '–' : kind,
          },
        ]}
      />
      {isEditing && <ServiceDialog service={service} onClose={() => setEditing(false)} />}
      {isAdding && <NewInstanceDialog service={service} onClose={() => setAdding(false)} />}
    </>
  );
}

function Clusters({ place, service }: Props) {
  const { t } = useTranslation();
  const [filter, setFilter] = useUrlState(NO_FILTER);
  const { data: unconfirmed = [] } = useQuery({
    queryKey: ['services', 'unconfirmed', place],
    queryFn: () => listUnconfirmed(place),
  });
  const clusters = Object.values(service.clusterMap);
  if (clusters.length === 0) {
    return <p className="muted">{t('No instance is registered now.')}</p>;
  }
  return (
    <>
      {unconfirmed.length > 0 && (
        <Alert
          type="warning"
          showIcon
          className="compact unconfirmed"
          title={t(
            'This service has {count} unconfirmed {count:instance|instances}. Consumers still call such instances, although the contact with their clients is lost.',
            { count: unconfirmed.length },
          )}
          description={<RemoveUnconfirmed place={place} />}
        />
      )}
      <div className="filters">
        <SearchField value={filter.address} label={t('IP or IP:port')} onSearch={(address) => setFilter({ address })} />
        <StateFilter value={filter.state} onChange={(state) => setFilter({ state })} />
      </div>
      {clusters.map((cluster) => (
        <ClusterSection
          key={cluster.clusterName}
          place={place}
          service={service}
          cluster={cluster}
          filter={filter}
          unconfirmed={unconfirmed.filter((one) => one.clusterName === cluster.clusterName)}
        />
      ))}
    </>
  );
}
