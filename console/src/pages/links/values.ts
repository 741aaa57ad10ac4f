import { listLinks, type LinkOptions, type LinkValues } from '../../api/links';
import type { Subject } from '../../api/versions';
import { itemsIn } from '../../components/text';

/** The fields of the form. */
export interface Values extends Omit<
  LinkOptions,
  'to' | 'services' | 'hasTrust' | 'grpcOffset' | 'graceSeconds' | 'digest'
> {
  to: string;
  services: string;
  grpcOffset: number | string;
  graceSeconds: number | string;
  linkPassword: string;
  trust: string;
  removesTrust: boolean;
}

/** The server's defaults for a new link. */
const STANDARD: LinkOptions = {
  name: '',
  site: 'pharos',
  to: [],
  user: '',
  hasTrust: false,
  protocol: 'auto',
  grpcOffset: 1000,
  grpcTls: false,
  namespaces: [],
  services: [],
  instances: 'both',
  fallback: false,
  graceSeconds: 180,
  configurations: 'from',
  localUser: '',
  sendSecrets: false,
  digest: '',
};

/** An emptied field stands for its default. */
const numberOr = (typed: number | string, standard: number) => (String(typed).trim() === '' ? standard : Number(typed));

const split = (list: string) => itemsIn(list.replace(/\s/g, ','));

const upper = <T extends string>(word: T) => word.toUpperCase() as Uppercase<T>;

const OPTIONS = (Object.keys(STANDARD) as (keyof LinkOptions)[]).filter((name) => name !== 'digest');

export const linkSubject = (name: string): Subject<LinkOptions> => ({
  read: async () => (await listLinks()).find((one) => one.name === name) ?? null,
  describe: (link) => Object.fromEntries(OPTIONS.map((option) => [option, link[option]])),
});

export function valuesOf(old: LinkOptions | null): Values {
  const link = old ?? STANDARD;
  return {
    ...link,
    to: link.to.join(', '),
    services: link.services.join(', '),
    linkPassword: '',
    trust: '',
    removesTrust: false,
  };
}

/** Returns whether a password must be typed. The server never sends a saved one to a new address. */
export function needsPassword(old: LinkOptions | null, to: string, user: string): boolean {
  if (user.trim() === '') return false;
  return old?.user !== user.trim() || split(to).some((address) => !old.to.includes(address));
}

function formOf(values: Values): LinkValues {
  const user = values.user.trim();
  return {
    name: values.name.trim(),
    to: split(values.to).join(','),
    user,
    linkPassword: (user && values.linkPassword) || undefined,
    trust: values.removesTrust ? '' : values.trust.trim() || undefined,
    protocol: upper(values.protocol),
    grpcOffset: numberOr(values.grpcOffset, STANDARD.grpcOffset),
    grpcTls: values.grpcTls,
    namespaces: values.namespaces.join(','),
    services: itemsIn(values.services).join(','),
    instances: upper(values.instances),
    fallback: values.fallback,
    graceSeconds: numberOr(values.graceSeconds, STANDARD.graceSeconds),
    configurations: upper(values.configurations),
    localUser: values.localUser.trim(),
    sendSecrets: values.sendSecrets,
    site: values.site.trim() || STANDARD.site,
  };
}

/** Returns only the edited options, so that saving keeps another administrator's changes. */
export function requestOf(old: LinkOptions | null, edited: Partial<Values>): LinkValues {
  const initial = valuesOf(old);
  const before: Record<string, unknown> = formOf(initial);
  const after = formOf({ ...initial, ...edited });
  const changed = Object.entries(after).filter(([key, value]) => value !== before[key]);
  return { ...Object.fromEntries(changed), name: after.name };
}
