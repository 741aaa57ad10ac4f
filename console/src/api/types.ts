export interface Page<T> {
  totalCount: number;
  pageNumber: number;
  pagesAvailable: number;
  pageItems: T[];
}

export interface ServerState {
  version: string;
  startup_mode: string;
  auth_enabled: string;
  /** `true` while the first administrator is still to be created. */
  auth_admin_request: string;
  login_page_enabled: string;
}

export interface Namespace {
  /** Empty or `public` for the default namespace. */
  namespace: string;
  namespaceShowName: string;
  namespaceDesc: string | null;
  quota: number;
  configCount: number;
  /** 0 for the default namespace, which cannot be changed. */
  type: number;
}

export interface ConfigSummary extends ConfigKey {
  id: string;
  type: string;
  appName: string;
  modifyTime: number;
  grayCount: number;
}

/** Author and time of a change; the time is 0 if it is not known. */
export interface Stamp {
  at: number;
  user: string;
  ip: string;
}

export interface DeletedConfig extends ConfigKey, Stamp {
  grayCount: number;
}

/** Configuration with the names of its gray releases. */
export interface GrayConfig extends ConfigKey {
  grayNames: string[];
}

/** The editable parts of a configuration. */
export interface ConfigFields {
  content: string;
  type: string;
  desc: string;
  appName: string;
  /** Separated by commas. */
  configTags: string;
}

export interface ConfigDetail extends ConfigKey {
  md5: string;
  content: string;
  type: string;
  desc: string | null;
  appName: string | null;
  configTags: string | null;
  modifyTime: number;
  /** Author of the last change. */
  createUser: string | null;
}

export interface ConfigKey {
  namespaceId: string;
  groupName: string;
  dataId: string;
}

export interface GrayRelease {
  name: string;
  kind: 'address' | 'tag';
  /** The tag, or addresses and a percentage such as `25%`, separated by commas. */
  rule: string;
  content: string;
  md5: string;
  modifyTime: number;
}

/** The clients of a gray release by address: those at some addresses, and a share of all. */
export interface GrayClients {
  addresses: string[];
  percent: number | undefined;
}

/** A publication with its content, or a removal with the content that it removed. */
export interface Version extends Stamp {
  operation: 'INSERT' | 'UPDATE' | 'DELETE';
  /** History row that has the content; absent for the current content. */
  row?: string;
  gray?: Pick<GrayRelease, 'name' | 'kind' | 'rule'>;
}

/** Client that listens to a configuration, with the md5 of the content that it has. */
export interface ListeningClient {
  ip: string;
  port: number;
  app: string;
  agent: string;
  md5: string;
}

/** The result of an import or a copy for a configuration, or for a file that is none. */
export type Remark = { reason?: string } & (
  { dataId: string; group: string } | { itemName: string }
);

/** Files of an archive that are not imported as they are. */
export interface ImportRemarks {
  unrecognizedData?: Remark[];
  /** Files that a system or an editor has added. */
  ignoredData?: Remark[];
  /** Files that were stored in another encoding than they had. */
  convertedData?: Remark[];
}

export interface ImportResult extends ImportRemarks {
  succCount: number;
  failData?: Remark[];
  skipData?: Remark[];
  /** Gray releases that were not copied. */
  grayData?: Remark[];
}

export type ImportAction =
  'create' | 'overwrite' | 'unchanged' | 'skip' | 'stop' | 'unreached' | 'refuse';

/** Preview of an import. */
export interface ImportPreview extends ImportRemarks {
  counts: Record<ImportAction, number>;
  items: { groupName: string; dataId: string; action: ImportAction; reason?: string | null }[];
  /** Why the whole file would be refused. */
  refusal?: string;
}

/** A ZIP file, and the number of gray releases that it has no place for. */
export interface Export {
  file: Blob;
  graysLeftOut: number;
}

export interface ServiceSummary extends ServiceKey {
  clusterCount: number;
  instanceCount: number;
  /** Instances that are healthy, switched on, and have a weight. */
  callableCount: number;
  disabledCount: number;
  unhealthyCount: number;
  persistentCount: number;
  isProtected: boolean;
}

export interface ServiceKey {
  namespaceId: string;
  groupName: string;
  serviceName: string;
}

export interface HealthChecker {
  type: string;
  path?: string;
  headers?: string;
}

export interface ServiceCluster {
  clusterName: string;
  healthChecker: HealthChecker;
  healthyCheckPort: number;
  useInstancePortForCheck: boolean;
  metadata: Record<string, string>;
}

export interface ServiceDetail extends ServiceKey {
  clusterMap: Record<string, ServiceCluster>;
  metadata: Record<string, string>;
  protectThreshold: number;
  selector: { type: string; expression?: string } | null;
  ephemeral: boolean | null;
}

export interface Instance {
  ip: string;
  port: number;
  weight: number;
  healthy: boolean;
  enabled: boolean;
  ephemeral: boolean;
  clusterName: string;
  serviceName: string;
  metadata: Record<string, string>;
  /** The source of its health, or the result of a check. */
  check: 'SELF_REPORTED' | 'NOT_CHECKED' | 'NOT_ALLOWED' | 'ALIVE' | 'NO_RESPONSE' | 'REFUSED';
  /** Absent if the node has not seen it fail. */
  unhealthySince?: number;
  override?: Override;
}

/** An operator's override of the registration of an instance. */
export interface Override {
  enabled?: boolean;
  weight?: number;
  metadata: Record<string, string>;
}

export interface Subscriber {
  namespaceId: string;
  groupName: string;
  serviceName: string;
  ip: string;
  port: number;
  agent: string | null;
  appName: string | null;
}

/** LEARNER: catches up, and has no vote yet. NONE: waits to be added to the cluster. */
export type Role = 'LEADER' | 'FOLLOWER' | 'CANDIDATE' | 'LEARNER' | 'NONE' | 'UNKNOWN';

export interface ClusterNode {
  address: string;
  self: boolean;
  role: Role;
  term: number | null;
  /** Index of the last entry of the log that its state includes. */
  applied: number | null;
  reachable: boolean;
  /** How long it has been reachable, or not. */
  sinceMillis: number;
  problem: string;
  problemZh: string;
  grpcPort: number;
  /** Null while the node does not answer, or is of an older version. */
  resources: NodeResources | null;
}

export interface NodeResources {
  version: string;
  clients: number;
  cpu: number;
  heapUsed: number;
  heapMax: number;
  diskFree: number;
  diskTotal: number;
  uptimeMillis: number;
}

export interface ClusterStatus {
  standalone: boolean;
  refusals: Refusal[];
  nodes: ClusterNode[];
  findings: Finding[];
  /** For how long the node has had no leader; absent if it has one. */
  noLeaderMillis?: number;
  /** For how long the node has been unable to use its database; absent if it can. */
  noDatabaseMillis?: number;
  /** False if the node has had no leader since it started. */
  hasHadLeader?: boolean;
  /** False if the node has been unable to use its database since it started. */
  hasHadDatabase?: boolean;
}

/** Reason why changes are refused: of configurations and namespaces, of all else, or both. */
export interface Refusal {
  changes: 'configs' | 'others' | 'all';
  reason: string;
  reasonZh: string;
  hasNoLeader: boolean;
}

export interface Finding {
  name: string;
  place: string;
  cause: string;
  remedy: string;
  urgent?: boolean;
  /** Whether writes are refused or a node is unreachable. */
  outage?: boolean;
  /** Time in the format of ISO 8601. */
  since?: string;
  zh?: { cause: string; remedy: string };
}

/** Numbers of the things that the user may read. */
export interface Counts {
  services: number;
  instances: number;
  configs: number;
}

/** Counts in all namespaces and in the chosen one, and the pushes of the last minutes. */
export interface Overview extends Counts {
  inNamespace: Counts;
  clients: number;
  /** Clients that have not confirmed the last push. */
  slow: SlowSubscriber[];
}

export interface SlowSubscriber {
  ip: string;
  port: number;
  app: string;
  agent: string;
}
