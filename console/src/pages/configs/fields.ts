import type { ConfigDetail, ConfigFields } from '../../api/types';

export const fieldsOf = (config: ConfigDetail): ConfigFields => ({
  content: config.content,
  type: config.type,
  desc: config.desc,
  appName: config.appName,
  configTags: config.configTags,
});

/** Returns the fields that differ from those before. */
export const differing = (before: ConfigFields, after: Partial<ConfigFields>): Partial<ConfigFields> =>
  Object.fromEntries(Object.entries(after).filter(([name, value]) => value !== before[name as keyof ConfigFields]));
