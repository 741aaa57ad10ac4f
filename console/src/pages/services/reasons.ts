import type { CheckResult, EventReason } from '../../api/instanceEvents';
import type { Unconfirmed } from '../../api/services';
import type { Instance } from '../../api/types';
import { clock } from '../../components/time/time';
import type { Text, Translate } from '../../i18n';
import { originOf } from './copies';

const RESULTS: Record<CheckResult['result'], Text> = {
  ALIVE: 'passed',
  NO_RESPONSE: 'no valid answer in time',
  REFUSED: 'connection refused',
  NOT_ALLOWED: 'outside the allowed networks',
};

export const LOST_CONTACTS: Record<Unconfirmed['reason'], Text> = {
  CONNECTIONS_BROKE: 'The connection of its client has broken',
  CLIENTS_SILENT: 'Its client has fallen silent',
  NODE_RESTARTED: 'Its client has not reconnected after a node restarted',
  NODE_UNREACHABLE: 'A node that the client may use is unreachable',
};

const checkInWords = ({ result, httpStatus }: CheckResult, t: Translate): string =>
  httpStatus === undefined ? t(RESULTS[result]) : t('HTTP status {status}', { status: httpStatus });

/** Returns the last heartbeat or health check of an instance; nothing if no node knows one. */
function lastContactInWords(instance: Instance, t: Translate): string {
  const { ephemeral, lastHeartbeat, lastCheck } = instance;
  if (ephemeral) {
    if (!lastHeartbeat) return t('Kept by its connection');
    const { time } = lastHeartbeat;
    return time === undefined ? '' : t('Last heartbeat {time}', { time: clock(time) });
  }
  if (!lastCheck) return '';
  const result = checkInWords(lastCheck, t);
  return t('Last check {time}: {result}', { time: clock(lastCheck.time), result });
}

/** Returns what keeps an instance registered. */
export function keeperInWords(instance: Instance, t: Translate, lost?: Unconfirmed): string {
  if (lost) return t('Kept until {time} at the latest', { time: clock(lost.until) });
  const origin = originOf(instance);
  if (origin !== '') return t('Change the original on {origin}', { origin });
  return instance.ownedByConnection
    ? t('Owned by a gRPC client; stays after a deregistration over HTTP')
    : lastContactInWords(instance, t);
}

/** A link of this cluster registers its copies as a connection with such an id. */
const LINK_CONNECTION = /^link-(.+)-[\da-f]{8}(?:-cleanup)?$/;

export function reasonInWords(reason: EventReason, t: Translate): string {
  const link = 'connection' in reason ? LINK_CONNECTION.exec(reason.connection)?.[1] : undefined;
  if (link !== undefined) {
    return reason.type === 'REQUEST'
      ? t('The link {name} has updated its copies', { name: link })
      : t('The link {name} was removed, or has stopped on its node', { name: link });
  }
  switch (reason.type) {
    case 'REQUEST':
      return reason.user === ''
        ? t('Request from {ip}', { ip: reason.ip })
        : t('Request by {user} from {ip}', { user: t.user(reason.user), ip: reason.ip });
    case 'NO_HEARTBEAT':
      return reason.exact
        ? t('No heartbeat since {time}', { time: clock(reason.since) })
        : t('No heartbeat since at least {time}', { time: clock(reason.since) });
    case 'CONNECTION_ENDED':
      return t('Its connection {id} ended', { id: reason.connection });
    case 'NODE_OUT_OF_REACH':
      return t('The node of its client is out of reach: {node}', {
        node: reason.nodes.join(' / '),
      });
    case 'CHECK':
      return t('Health check: {result}', { result: checkInWords(reason, t) });
    case 'REPLICATED':
      return t('Reported by node {node}; the reason is not known', { node: reason.node });
    case 'PROBABLY_NO_HEARTBEAT':
      return t('Probably no heartbeat; reported by node {node} without a reason', {
        node: reason.node,
      });
    case 'CAUGHT_UP':
      return t('Learnt from node {node}; it may have happened earlier', { node: reason.node });
    case 'HEARTBEAT':
      return t('Heartbeats arrive again');
    case 'CLIENT_NOT_BACK':
      return t('Its client did not come back after its connection ended');
    case 'NODE_IN_REACH':
      return t('The node of its client is in reach again');
    case 'EARLIER_OVERRIDE':
      return t('An earlier override of this address applies');
    case 'REQUEST_ELSEWHERE':
      return t('Request; the caller is not known');
    case 'CHECK_ELSEWHERE':
      return t('Health check; its result is not known');
    case 'CONTACT_LOST':
      return t(LOST_CONTACTS[reason.cause]);
    case 'CONTACT_BACK':
      return t('The contact with its client is back');
    case 'UNCONFIRMED_TOO_LONG':
      return t('It was unconfirmed for the longest allowed time');
    case 'REMOVED_BY_OPERATOR':
      return t('An operator has removed the unconfirmed instances');
    case 'ENOUGH_CONFIRMED':
      return t('The contact with its client was lost, and other providers of its Nacos cluster are in contact');
  }
}
