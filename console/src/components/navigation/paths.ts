import type { ConfigKey, ServiceKey } from '../../api/types';

const query = (key: object) => new URLSearchParams(Object.entries(key) as [string, string][]);

/** Address of a page in a namespace. */
export const pathIn = (path: string, namespaceId: string): string => `${path}?${query({ namespaceId }).toString()}`;

/** Address of the page of a configuration. */
export const configPath = ({ namespaceId, groupName, dataId }: ConfigKey): string =>
  `/configs/edit?${query({ namespaceId, groupName, dataId }).toString()}`;

/** Address of the page of a service. */
export const servicePath = ({ namespaceId, groupName, serviceName }: ServiceKey): string =>
  `/services/detail?${query({ namespaceId, groupName, serviceName }).toString()}`;

/** Address of the page of a change request. */
export const requestPath = ({ namespaceId, id }: { namespaceId: string; id: number }): string =>
  `/requests/detail?${query({ namespaceId, id }).toString()}`;

/** Address of the comparison of two namespaces. */
export const comparePath = (namespaceId: string, target: string): string =>
  `/compare?${query({ namespaceId, target }).toString()}`;

/** Address of the search for a text in all namespaces. */
export const searchPath = (namespaceId: string, text: string): string =>
  `/search?${query({ namespaceId, text }).toString()}`;

const lastAddresses = new Map<string, string>();

/** Notes the filters that a page has now. */
export function rememberAddress(path: string, search: string): void {
  const namespaceId = new URLSearchParams(search).get('namespaceId') ?? '';
  lastAddresses.set(pathIn(path, namespaceId), path + search);
}

/** Address of a list in a namespace, with the filters that it had when it was left. */
export const listPath = (path: string, namespaceId: string): string =>
  lastAddresses.get(pathIn(path, namespaceId)) ?? pathIn(path, namespaceId);
