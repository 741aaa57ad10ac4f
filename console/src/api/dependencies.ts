import { call } from './http';
import type { Schema } from './requests';
import type { ServiceKey } from './types';

export type Dependencies = Schema<'Dependencies'>;

export const readDependencies = (query: ServiceKey): Promise<Dependencies> =>
  call('GET', '/v3/console/ops/service/dependencies', { query });
