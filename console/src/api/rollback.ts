import { call } from './http';
import type { Query, Schema } from './requests';

const ROLLBACK = '/v3/console/ops/config/rollback';

export type RollbackPlan = Schema<'RollbackPlan'>;

export type RollbackStep = Schema<'RollbackStep'>;

/** Returns how a namespace differs from its state just before a time. It changes nothing. */
export const planRollback = (query: Query<'GET', typeof ROLLBACK>): Promise<RollbackPlan> =>
  call('GET', ROLLBACK, { query });
