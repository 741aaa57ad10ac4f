import type { ListeningClient } from '../../api/types';

/** Names a listener by its application. Without an application, the services at its address name it. */
export function nameOf({ app, registered }: ListeningClient): string {
  const services = registered?.services.map((one) => one.serviceName) ?? [];
  return ['', 'unknown'].includes(app) && services.length > 0 ? services.join(', ') : app;
}
