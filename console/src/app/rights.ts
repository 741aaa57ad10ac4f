import type { Rights } from '../api/access';

/** Resource of a configuration or service, as permissions name it. */
export const resourceOf = (
  kind: 'config' | 'naming',
  { namespaceId, groupName, name }: { namespaceId: string; groupName: string; name: string },
): string => `${namespaceId === '' ? 'public' : namespaceId}:${groupName}:${kind}/${name}`;

/** Compares a text with a pattern, in which `*` stands for any characters. */
function fits(pattern: string, text: string): boolean {
  const escaped = pattern.split('*').map((part) => part.replace(/[\\^$.|?+()[\]{}]/g, '\\$&'));
  return new RegExp(`^${escaped.join('.*')}$`, 's').test(text);
}

/** Returns the group in a resource or its pattern; undefined if it has none. */
function groupOf(resource: string): string | undefined {
  const start = resource.indexOf(':') + 1;
  const slash = resource.indexOf('/');
  const end = resource.lastIndexOf(':', slash < 0 ? resource.length : slash);
  return end < start ? undefined : resource.slice(start, end);
}

/** Compares groups alone too: they may contain colons, so `dev:shop:*` would fit `dev:shop:secret:…`. */
function matches(pattern: string, resource: string): boolean {
  const whole = pattern.replace(/^:/, 'public:').replace(':DEFAULT_GROUP:ai/', ':*:ai/');
  return fits(whole, resource) && fits(groupOf(whole) ?? '*', groupOf(resource) ?? '');
}

/** Returns a resource that `ai/*` covers. Its group keeps other permissions for `DEFAULT_GROUP` from matching. */
export const allAiOf = (namespaceId: string): string => `${namespaceId || 'public'}:*:ai/*`;

/** Returns whether a user may change a resource. */
export const mayWrite = (rights: Rights, resource: string): boolean =>
  rights.isAdmin || rights.permissions.some((one) => one.action.includes('w') && matches(one.resource, resource));

/** Returns whether a user may change anything in a namespace. */
export const mayWriteIn = (rights: Rights, namespaceId: string) => mayIn(rights, 'w', namespaceId);

/** Returns whether a user may read anything in a namespace. */
export const mayReadIn = (rights: Rights, namespaceId: string) => mayIn(rights, 'r', namespaceId);

function mayIn(rights: Rights, wantedAction: string, namespaceId: string): boolean {
  const wanted = namespaceId === '' ? 'public' : namespaceId;
  return (
    rights.isAdmin ||
    rights.permissions.some(({ resource, action }) => {
      const namespace = resource.split(':')[0] ?? '';
      return action.includes(wantedAction) && fits(namespace || 'public', wanted);
    })
  );
}
