import type { Dependencies } from '../../api/dependencies';
import type { ServiceKey } from '../../api/types';
import { plain } from '../../components/text';

/** An application or a service on the map of dependencies. */
export interface Neighbour {
  name: string;
  /** The service to which the name links, if the neighbour provides exactly one service. */
  service: ServiceKey | undefined;
  clients: number;
  byAddress: boolean;
}

const NAMED_SERVICES_MAX = 3;

const busiestFirst = (all: Neighbour[]) => all.sort((a, b) => b.clients - a.clients || a.name.localeCompare(b.name));

function namesOf(services: ServiceKey[]): string {
  const names = services.slice(0, NAMED_SERVICES_MAX).map((one) => one.serviceName);
  return names.join(', ') + (services.length > names.length ? ', …' : '');
}

export const callersOf = ({ callers }: Dependencies): Neighbour[] =>
  busiestFirst(
    callers.map(({ name, services, ...subscriptions }) => ({
      ...subscriptions,
      name: plain(name || namesOf(services)),
      service: services.length === 1 ? services[0] : undefined,
    })),
  );

export const calleesOf = ({ callees }: Dependencies): Neighbour[] =>
  busiestFirst(callees.map((one) => ({ ...one, name: plain(one.serviceName), service: one })));
