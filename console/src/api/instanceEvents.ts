import { call } from './http';
import type { Query, Schema } from './requests';
import type { ConfigKey, Page } from './types';

/** Result of one health check. */
export interface CheckResult {
  result: 'ALIVE' | 'NO_RESPONSE' | 'REFUSED' | 'NOT_ALLOWED';
  httpStatus?: number;
}

export type EventReason = { message: string } & (
  | { type: 'REQUEST'; user: string; ip: string; agent: string; app: string; connection: string }
  | { type: 'NO_HEARTBEAT'; since: number; exact: boolean }
  | { type: 'CONNECTION_ENDED'; connection: string }
  | { type: 'NODE_OUT_OF_REACH'; nodes: string[] }
  | { type: 'CONTACT_LOST'; cause: Schema<'Unconfirmed'>['reason'] }
  | ({ type: 'CHECK' } & CheckResult)
  | { type: 'REPLICATED' | 'CAUGHT_UP' | 'PROBABLY_NO_HEARTBEAT'; node: string }
  | {
      type:
        | 'HEARTBEAT'
        | 'CLIENT_NOT_BACK'
        | 'NODE_IN_REACH'
        | 'EARLIER_OVERRIDE'
        | 'REQUEST_ELSEWHERE'
        | 'CHECK_ELSEWHERE'
        | 'CONTACT_BACK'
        | 'UNCONFIRMED_TOO_LONG'
        | 'REMOVED_BY_OPERATOR'
        | 'ENOUGH_CONFIRMED';
    }
);

export interface InstanceEvent {
  time: number;
  event: NonNullable<Query<'GET', '/v3/console/ns/service/history'>['event']>;
  ip: string;
  port: number;
  clusterName: string;
  /** The node that knows most about the reason. */
  node: string;
  reason: EventReason;
  /** The change that a client at this address received shortly before it disconnected. */
  change?: ConfigKey & { receivedAt: number; afterMillis: number };
}

export const listEvents = (
  query: Query<'GET', '/v3/console/ns/service/history'>,
): Promise<
  Page<InstanceEvent> & {
    silentNodes: string[];
    nodesWithoutChanges?: string[];
    refusedClients?: Schema<'MissingRight'>[];
  }
> => call('GET', '/v3/console/ns/service/history', { query });
