import { addressOf } from './address';
import { call, readVersioned } from './http';
import type { InstanceEvent } from './instanceEvents';
import type { Query, Schema } from './requests';
import type {
  Instance,
  Override,
  Page,
  ServiceCluster,
  ServiceDetail,
  ServiceKey,
  ServiceSummary,
  Subscriber,
} from './types';
import { NO_DIGEST, type Subject } from './versions';

const BASE = '/v3/console/ns';
const OPS = '/v3/console/ops';

export type ServiceFilter = Query<'GET', '/v3/console/ops/service/list'>;

export const listServices = (filter: ServiceFilter): Promise<Page<ServiceSummary>> =>
  call('GET', `${OPS}/service/list`, { query: filter });

/** Lists services of all namespaces that nobody can call, or that have a dead instance. */
export const listTroubledServices = (pageSize: number): Promise<Page<ServiceSummary>> =>
  call('GET', `${OPS}/service/troubled`, { query: { pageSize } });

const keyOf = ({ namespaceId, groupName, serviceName }: ServiceKey) => ({ namespaceId, groupName, serviceName });

const baseOf = (service: ServiceDetail) => ({ ...keyOf(service), expectedDigest: service.digest });

export const readService = (key: ServiceKey): Promise<ServiceDetail> =>
  readVersioned<ServiceDetail, `${typeof BASE}/service`>(`${BASE}/service`, keyOf(key));

export const serviceSubject = (key: ServiceKey): Subject<ServiceDetail> => ({
  read: () => readService(key),
  describe: ({ protectThreshold, metadata, clusterMap }) => ({ protectThreshold, metadata, clusters: clusterMap }),
});

/** Returns the settings that the server uses for a cluster without settings of its own. */
export const defaultCluster = (clusterName: string): ServiceCluster => ({
  clusterName,
  healthChecker: { type: 'TCP' },
  healthyCheckPort: 80,
  useInstancePortForCheck: true,
  metadata: {},
});

export interface ServiceSettings {
  protectThreshold: number;
  metadata: Record<string, string>;
  selector: ServiceDetail['selector'];
}

const settingsForm = (key: ServiceKey, settings: ServiceSettings) => ({
  ...key,
  ...settings,
  metadata: JSON.stringify(settings.metadata),
  selector: JSON.stringify(settings.selector ?? { type: 'none' }),
});

export const createService = (key: ServiceKey, settings: ServiceSettings): Promise<string> =>
  call('POST', `${BASE}/service`, { form: settingsForm(key, settings) });

export const updateService = (seen: ServiceDetail, settings: ServiceSettings): Promise<string> =>
  call('PUT', `${BASE}/service`, { form: settingsForm(baseOf(seen), settings) });

export const removeService = (seen: ServiceDetail): Promise<string> =>
  call('DELETE', `${BASE}/service`, { query: baseOf(seen) });

export const updateCluster = (seen: ServiceDetail, cluster: ServiceCluster): Promise<string> =>
  call('PUT', `${BASE}/service/cluster`, {
    form: {
      ...baseOf(seen),
      clusterName: cluster.clusterName,
      checkPort: cluster.healthyCheckPort,
      useInstancePort4Check: cluster.useInstancePortForCheck,
      healthChecker: JSON.stringify(cluster.healthChecker),
      metadata: JSON.stringify(cluster.metadata),
    },
  });

export type InstanceFilter = Query<'GET', '/v3/console/ops/instance/list'>;

export const listInstances = (query: InstanceFilter): Promise<Schema<'InstancePage'>> =>
  call('GET', `${OPS}/instance/list`, { query });

export type FoundInstance = ServiceKey &
  Pick<Instance, 'ip' | 'port' | 'clusterName' | 'healthy' | 'enabled'> & {
    /** The origin of a copy. It is absent for other instances. */
    copyFrom?: string;
  };

export type GoneInstance = ServiceKey & InstanceEvent;

export interface Search extends Page<FoundInstance> {
  gone: GoneInstance[];
  goneTruncated: boolean;
  silentNodes: string[];
}

/** Finds the instances that are or were at an address, in all namespaces. */
export const searchInstances = (query: Query<'GET', '/v3/console/ns/instance/search'>): Promise<Search> =>
  call('GET', `${BASE}/instance/search`, { query });

const placeOf = (key: ServiceKey, { ip, port, clusterName, digest }: Instance) => ({
  ...key,
  ip,
  port,
  clusterName,
  expectedDigest: digest,
});

export const instanceSubject = (key: ServiceKey, { ip, port, clusterName }: Instance): Subject<Instance> => ({
  read: async () => {
    const { pageItems } = await listInstances({ ...key, clusterName, address: addressOf({ ip, port }) });
    return pageItems.find((one) => one.ip === ip && one.port === port) ?? null;
  },
  describe: ({ weight, enabled, metadata, override }) => ({ weight, enabled, metadata, override }),
});

/** Is refused if a persistent instance has this address already. */
export const addPersistentInstance = (
  key: ServiceKey,
  address: Pick<Instance, 'ip' | 'port' | 'clusterName'>,
  weight: number,
  metadata: Record<string, string>,
): Promise<string> =>
  call('POST', `${OPS}/instance`, {
    form: { ...keyOf(key), ...address, weight, metadata: JSON.stringify(metadata), expectedDigest: NO_DIGEST },
  });

/** Overrides the given properties alone. */
export const overrideInstance = (
  key: ServiceKey,
  instance: Instance,
  { metadata, ...others }: Partial<Override>,
): Promise<string> =>
  call('PATCH', `${OPS}/instance`, {
    form: { ...placeOf(key, instance), ...others, metadata: metadata && JSON.stringify(metadata) },
  });

export const resetOverride = (key: ServiceKey, instance: Instance): Promise<string> =>
  call('DELETE', `${OPS}/instance/override`, { query: placeOf(key, instance) });

export const removePersistentInstance = (key: ServiceKey, instance: Instance): Promise<string> =>
  call('DELETE', `${OPS}/instance`, { query: placeOf(key, instance) });

export const listSubscribers = (key: ServiceKey, pageNo: number, pageSize: number): Promise<Page<Subscriber>> =>
  call('GET', `${BASE}/service/subscribers`, { query: { ...key, pageNo, pageSize } });

export type Unconfirmed = Schema<'Unconfirmed'>;

/** Includes the group in the name, because the name itself may contain @@. */
const groupedName = ({ namespaceId, groupName, serviceName }: ServiceKey) => ({
  namespaceId,
  serviceName: `${groupName}@@${serviceName}`,
});

export const listUnconfirmed = (key: ServiceKey): Promise<Unconfirmed[]> =>
  call('GET', `${OPS}/instance/unconfirmed`, { query: groupedName(key) });

/** Removes the unconfirmed instances of one service, or of all services. */
export const removeUnconfirmed = (key?: ServiceKey): Promise<Schema<'RemovalReport'>> =>
  call('DELETE', `${OPS}/instance/unconfirmed`, { query: key ? groupedName(key) : {} });
