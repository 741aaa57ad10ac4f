import { call } from './http';
import type { Schema } from './requests';
import type { ConfigKey } from './types';

export type RecoveryPreview = Schema<'RecoveryPreview'>;
export type HeldConfig = Schema<'HeldConfig'>;
export type CachedVersion = Schema<'CachedVersion'>;
export type RecoveryResult = Schema<'RecoveryResult'>;

/** A recovery waits for the clients, and then for a large change. */
const RECOVERY_MILLIS = 120_000;

export const previewRecovery = (): Promise<RecoveryPreview> => call('GET', '/v3/console/ops/config/recovery');

export const readCached = ({ namespaceId, groupName, dataId }: ConfigKey, md5: string) =>
  call('GET', '/v3/console/ops/config/recovery/content', { query: { namespaceId, groupName, dataId, md5 } });

export const recover = (namespaceId: string, configs: Schema<'RecoveryChoice'>[]): Promise<RecoveryResult> =>
  call('POST', '/v3/console/ops/config/recovery', {
    query: { namespaceId },
    json: { configs },
    silenceMillis: RECOVERY_MILLIS,
  });

export const discard = (namespaceId: string, configs: HeldConfig[]) =>
  call('POST', '/v3/console/ops/config/recovery/discard', {
    query: { namespaceId },
    json: { configs: configs.map(({ groupName, dataId }) => ({ groupName, dataId })) },
  });
