import type { Schema, With } from './requests';

export type Page<T> = Omit<Schema<'LockPage'>, 'pageItems'> & { pageItems: T[] };

export interface ServerState {
  version: string;
  startup_mode: string;
  auth_enabled: string;
  /** `true` while the first administrator is still to be created. */
  auth_admin_request: string;
  login_page_enabled: string;
  /** Present only if the AI registries are turned off. */
  ai_enabled?: string;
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

export type ConfigSummary = Schema<'ConfigSummary'>;

export type Stamp = Pick<Schema<'Version'>, 'at' | 'user' | 'ip'>;

export type DeletedConfig = Schema<'DeletedConfig'>;

export type GrayConfig = Schema<'GrayConfig'>;

export type ConfigFields = Pick<Schema<'ChangedVersion'>, 'content' | 'type' | 'desc' | 'appName' | 'configTags'>;

/** The main version of a configuration. */
export type ConfigDetail = Schema<'MainVersion'>;

/** A configuration with its gray releases, as they were at one moment. */
export interface StoredConfig {
  /** Null if no main version exists. */
  current: ConfigDetail | null;
  grays: GrayRelease[];
  digest: string;
}

export type ConfigKey = Pick<ConfigSummary, 'namespaceId' | 'groupName' | 'dataId'>;

export type GrayRelease = Schema<'GrayRelease'>;

/** The clients of a gray release by address: those at some addresses, and a share of all. */
export interface GrayClients {
  addresses: string[];
  percent: number | undefined;
}

export type Version = Schema<'Version'>;

export type ListeningClient = Schema<'ListeningClient'>;

/** The result of an import or a copy for a configuration, or for a file that is none. */
export type Remark = Schema<'NotStored'> | Schema<'FileRemark'>;

export type ImportRemarks = Pick<
  Schema<'ImportResult'>,
  'unrecognizedCount' | 'unrecognizedData' | 'ignoredData' | 'convertedData'
>;

export type ImportResult = With<Schema<'ImportResult'>, 'succCount'>;

export type ImportAction = Schema<'ImportStep'>['action'];

/** The preview of an import. `refusal` says why the whole file would be refused. */
export type ImportPreview = Schema<'ImportPreview'>;

/** A ZIP file, and the number of gray releases that it has no place for. */
export interface Export {
  file: Blob;
  graysLeftOut: number;
}

export type ServiceSummary = Schema<'ServiceSummary'>;

export type ServiceKey = Schema<'ServiceKey'>;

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
  digest: string | undefined;
}

export type Instance = Schema<'Instance'>;

export type Override = Schema<'Override'>;

export interface Subscriber {
  namespaceId: string;
  groupName: string;
  serviceName: string;
  ip: string;
  port: number;
  agent: string | null;
  appName: string | null;
}

export type Role = ClusterNode['role'];

export type ClusterNode = Schema<'ClusterNode'>;

export type NodeResources = Schema<'NodeResources'>;

export type ClusterStatus = Schema<'ClusterStatus'>;

export type Refusal = Schema<'Refusal'>;

export type Finding = Schema<'Finding'>;

export type Counts = Schema<'Counts'>;

export type Overview = Schema<'Overview'>;

export type SlowSubscriber = Schema<'ConnectedClient'>;
