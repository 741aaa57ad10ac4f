import { call } from './http';
import type { Overview } from './types';

export const readOverview = (): Promise<Overview> => call('GET', '/v3/console/ops/overview');
