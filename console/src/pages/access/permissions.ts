import type { Permission } from '../../api/access';
import { plain } from '../../components/text';
import type { Text, Translate } from '../../i18n';

export const ACTIONS: Record<string, Text> = { r: 'Read', w: 'Write', rw: 'Read and write' };

/** The kinds of data, by the last part of a resource. */
export const KINDS: Record<string, Text> = {
  '*': 'Configurations and services',
  'config/*': 'Configurations',
  'naming/*': 'Services',
};

/** Describes a permission in words. A resource that the dialog cannot create is shown as it is. */
export function describe({ resource, action }: Permission, t: Translate): string {
  const [, namespace = '', group = '', rest = ''] = /^([^:]*):([^:]+):(.*\*)$/.exec(resource) ?? [];
  const [kind, may] = [KINDS[rest], ACTIONS[action]];
  const scope = kind
    ? [
        namespace === '*' ? t('All namespaces') : namespace || 'public',
        group === '*' ? t('All groups') : group,
        t(kind),
      ]
    : [resource];
  return plain([...scope, may ? t(may) : action].join(' · '));
}
