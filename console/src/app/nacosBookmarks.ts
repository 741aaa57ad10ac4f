/** Page here, the parameters that it takes from the bookmark, and fixed ones. */
type Target = [path: string, renamed?: Record<string, string>, fixed?: Record<string, string>];

const CONFIG = { dataId: 'dataId', group: 'groupName' };
const SERVICE = { name: 'serviceName', groupName: 'groupName' };
const HISTORY: Target = ['/configs/edit', CONFIG, { tab: 'history' }];

const PAGES = new Map<string, Target>([
  ['/configurationManagement', ['/configs', { ...CONFIG, appName: 'appName' }]],
  ['/configeditor', ['/configs/edit', CONFIG]],
  ['/configdetail', ['/configs/edit', CONFIG]],
  ['/configsync', ['/configs/edit', CONFIG]],
  ['/newconfig', ['/configs/edit']],
  ['/historyRollback', HISTORY],
  ['/historyDetail', HISTORY],
  ['/configRollback', HISTORY],
  ['/listeningToQuery', ['/configs/edit', CONFIG, { tab: 'listeners' }]],
  ['/serviceManagement', ['/services', { serviceNameParam: 'name', groupNameParam: 'group' }]],
  ['/serviceDetail', ['/services/detail', SERVICE]],
  ['/subscriberList', ['/services/detail', SERVICE, { tab: 'subscribers' }]],
  ['/namespace', ['/namespaces']],
  ['/clusterManagement', ['/cluster']],
  ['/userManagement', ['/access']],
  ['/rolesManagement', ['/access', {}, { tab: 'roles' }]],
  ['/permissionsManagement', ['/access', {}, { tab: 'permissions' }]],
]);

/** Returns the address here of a page of Nacos' console; undefined for any other address. */
export function fromNacos(pathname: string, search: string): string | undefined {
  const target = PAGES.get(pathname);
  if (!target) return undefined;
  const [path, renamed = {}, fixed = {}] = target;
  const theirs = new URLSearchParams(search);
  // That console writes `undefined` for what it does not have.
  const valueOf = (name: string) => theirs.get(name)?.replace(/^undefined$/, '') ?? '';
  const namespaceId = valueOf('namespace') || valueOf('namespaceId') || valueOf('tenant') || 'public';
  const ours = new URLSearchParams({ namespaceId });
  for (const [from, to] of Object.entries(renamed)) {
    if (valueOf(from) !== '') ours.set(to, valueOf(from));
  }
  const namesOne = ours.has('dataId') || ours.has('serviceName') || !target[1];
  const list = path.replace(/\/(edit|detail)$/, '');
  if (list !== path && !namesOne) return `${list}?${new URLSearchParams({ namespaceId }).toString()}`;
  for (const [name, value] of Object.entries(fixed)) ours.set(name, value);
  return `${path}?${ours.toString()}`;
}
