import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Button, Switch, Tag } from 'antd';
import { useState } from 'react';
import {
  instanceSubject,
  listInstances,
  overrideInstance,
  removePersistentInstance,
  resetOverride,
  type InstanceFilter,
  type Unconfirmed,
} from '../../api/services';
import type { Instance, Override, ServiceCluster, ServiceDetail, ServiceKey } from '../../api/types';
import { unlessChanged } from '../../api/versions';
import { useSession } from '../../app/session';
import { DataTable, type Sorting } from '../../components/DataTable';
import { Metadata } from '../../components/forms/Metadata';
import { plain, withPort } from '../../components/text';
import { useAction } from '../../components/actions/useAction';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation } from '../../i18n';
import { isLinkCopy, originOf } from './copies';
import { HealthCheckDialog } from './HealthCheckDialog';
import { InstanceDialog } from './InstanceDialog';
import { InstanceHealth } from './InstanceHealth';
import { LastInstance } from './LastInstance';
import { keeperInWords } from './reasons';

interface Props {
  place: ServiceKey;
  service: ServiceDetail;
  cluster: ServiceCluster;
  filter: { address: string; state: string };
  unconfirmed: Unconfirmed[];
}

/** No event tells of a heartbeat or a check. */
const POLL_MILLIS = 5_000;

/** The instances of one cluster of a service. */
export function ClusterSection({ place, service, cluster, filter, unconfirmed }: Props) {
  const { t } = useTranslation();
  const { canWrite } = useSession();
  const run = useAction();
  const confirm = useConfirm();
  const [paging, setPaging] = useState({ pageNo: 1, pageSize: 20 });
  const [edited, setEdited] = useState<Instance | null>(null);
  const [isChecking, setChecking] = useState(false);
  const [sorting, setSorting] = useState<Sorting>({ sort: 'ADDRESS', descending: false });
  const query = {
    ...place,
    ...paging,
    ...sorting,
    clusterName: cluster.clusterName,
    address: filter.address,
    state: filter.state || undefined,
  } as InstanceFilter;
  const instances = useQuery({
    queryKey: ['services', 'instances', query],
    queryFn: () => listInstances(query),
    placeholderData: keepPreviousData,
    refetchInterval: POLL_MILLIS,
  });
  const { hasEphemeral, hasPersistent } = instances.data ?? {};
  const isFiltered = filter.address !== '' || filter.state !== '';
  const hasCopies = instances.data?.pageItems.some((one) => originOf(one) !== '') === true;

  const findUnconfirmed = ({ ip, port }: Instance) => unconfirmed.find((one) => one.ip === ip && one.port === port);
  const isLast = (instance: Instance) =>
    instance.enabled && instance.healthy && instance.weight > 0 && instances.data?.service.callableCount === 1;
  const save = (instance: Instance, write: () => Promise<unknown>) => () =>
    unlessChanged(instanceSubject(place, instance), instance, write);
  const switchTo = (instance: Instance, enabled: boolean) => {
    const change = save(instance, () => overrideInstance(place, instance, { enabled }));
    const done = enabled ? 'The instance is switched on' : 'The instance is switched off';
    if (enabled || !isLast(instance)) {
      void run(change, done);
      return;
    }
    confirm({
      title: t('Switch off {name}?', { name: withPort(instance) }),
      effect: <LastInstance place={place} />,
      button: 'Switch off',
      done,
      change,
    });
  };
  const reset = (instance: Instance) =>
    confirm({
      title: t('Reset the overrides of {name}?', { name: withPort(instance) }),
      effect: t('Clients get the instance as it has registered itself, also if it is switched off now.'),
      button: 'Reset',
      done: 'Saved',
      change: save(instance, () => resetOverride(place, instance)),
    });
  const remove = (instance: Instance) =>
    confirm({
      title: t('Delete {name}?', { name: withPort(instance) }),
      // A removed link may leave persistent copies behind, so they can be deleted.
      effect: (
        <>
          <p>
            {originOf(instance) === ''
              ? t('The instance stays away until it is registered again.')
              : t(
                  'This instance is a copy from {origin}. A link that still runs will copy it again. To remove it for good, deregister the original on {origin}.',
                  { origin: originOf(instance) },
                )}
          </p>
          {isLast(instance) && <LastInstance place={place} />}
        </>
      ),
      button: 'Delete',
      done: 'Deleted',
      change: save(instance, () => removePersistentInstance(place, instance)),
    });

  return (
    <section className="card">
      <header>
        <b>{plain(cluster.clusterName)}</b>
        {instances.data && (hasPersistent === true || !hasEphemeral) && (
          <span className="muted">
            {t('Health check of persistent instances: {type}', {
              type: plain(cluster.healthChecker.type),
            })}
          </span>
        )}
        {hasCopies && <span className="muted">{t('A copy follows its original on the other side')}</span>}
        {hasEphemeral && !hasCopies && (
          <span className="muted">{t('Ephemeral instances live by their heartbeats or their connection')}</span>
        )}
        {canWrite && (
          <span className="actions">
            <Button size="small" onClick={() => setChecking(true)}>
              {t('Edit')}
            </Button>
          </span>
        )}
      </header>
      <DataTable<Instance>
        query={instances}
        paging={paging}
        onPage={setPaging}
        sorting={sorting}
        onSort={(next) => {
          setSorting(next);
          setPaging({ ...paging, pageNo: 1 });
        }}
        rowKey={(one) => `${one.ip}:${one.port}`}
        empty={isFiltered ? t('No instance fits.') : t('No instance is registered now.')}
        columns={[
          {
            key: 'ADDRESS',
            sorter: true,
            title: t('Address'),
            render: (_, one) => <InstanceHealth instance={one} lost={findUnconfirmed(one)} />,
          },
          {
            key: 'ENABLED',
            sorter: true,
            title: t('Takes calls'),
            render: (_, one) => (
              <Switch
                size="small"
                checked={one.enabled}
                disabled={!canWrite || isLinkCopy(one)}
                aria-label={t('Takes calls')}
                onChange={(enabled) => switchTo(one, enabled)}
              />
            ),
          },
          {
            key: 'WEIGHT',
            sorter: true,
            title: t('Weight'),
            dataIndex: 'weight',
            align: 'right',
            responsive: ['sm'],
          },
          {
            title: t('Kind'),
            width: '30%',
            responsive: ['sm'],
            render: (_, one) => (
              <>
                {one.ephemeral ? t('Ephemeral') : t('Persistent')}
                <div className="muted">{keeperInWords(one, t, findUnconfirmed(one))}</div>
              </>
            ),
          },
          {
            title: t('Metadata'),
            responsive: ['sm'],
            render: (_, one) => <Metadata values={one.metadata} />,
          },
          {
            title: t('Overridden'),
            hidden: !instances.data?.pageItems.some((one) => one.override),
            responsive: ['md'],
            render: (_, { override }) => override && <Overrides override={override} />,
          },
          {
            key: 'edit',
            align: 'right',
            render: (_, one) =>
              canWrite && (
                <>
                  {!isLinkCopy(one) && (
                    <Button type="link" size="small" onClick={() => setEdited(one)}>
                      {t('Edit')}
                    </Button>
                  )}
                  {one.override && (
                    <Button type="link" size="small" onClick={() => reset(one)}>
                      {t('Reset')}
                    </Button>
                  )}
                  {!one.ephemeral && (
                    <Button type="link" size="small" danger onClick={() => remove(one)}>
                      {t('Delete')}
                    </Button>
                  )}
                </>
              ),
          },
        ]}
      />
      {/* The hint stands below the table, so that the switches do not move when it appears. */}
      {instances.data?.pageItems.some((one) => one.override?.enabled === false) && (
        <div className="card-body note">
          {t(
            'Spring Cloud LoadBalancer caches its list of instances. By default, it may call an instance for 35 seconds after you switch the instance off.',
          )}
        </div>
      )}
      {edited && <InstanceDialog place={place} instance={edited} onClose={() => setEdited(null)} />}
      {isChecking && (
        <HealthCheckDialog service={service} clusterName={cluster.clusterName} onClose={() => setChecking(false)} />
      )}
    </section>
  );
}

/** Properties that an operator has set, which the instance therefore cannot change by registering again. */
function Overrides({ override: { enabled, weight, metadata } }: { override: Override }) {
  const { t } = useTranslation();
  const parts = [
    ...(enabled === undefined ? [] : [enabled ? t('Switched on') : t('Switched off')]),
    ...(weight === undefined ? [] : [`${t('Weight')} ${weight}`]),
    ...Object.entries(metadata).map(([key, value]) => plain(`${key}=${value}`)),
  ];
  return (
    <span className="tags overrides">
      {parts.map((part) => (
        <Tag key={part} color="orange" title={part}>
          {part}
        </Tag>
      ))}
    </span>
  );
}
