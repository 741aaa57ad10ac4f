// Skills and prompts have the same life cycle. An asset is a skill or a prompt.
import type { Filter, Row } from './ai';
import { archiveOf, ARCHIVE_SILENCE_MILLIS } from './configs';
import { call } from './http';
import type { Form, Schema } from './requests';
import type { Page } from './types';
import type { Subject } from './versions';

const SKILLS = '/v3/console/ai/skills';
const PROMPTS = '/v3/console/ai/prompt';

export type AssetKind = 'skills' | 'prompts';

export interface AssetKey {
  kind: AssetKind;
  namespaceId: string;
  name: string;
  /** For a write: the digest of the version on which it is based. */
  expectedDigest?: string | undefined;
}

export type AssetVersion = Omit<Schema<'AssetVersion'>, 'files'>;

/** A skill or a prompt with its versions, highest number first. */
export interface Asset {
  digest: string;
  description: string;
  labels: Record<string, string>;
  versions: AssetVersion[];
  /** Only a skill has these switches. */
  switches?: Pick<Schema<'SkillMeta'>, 'enable' | 'scope'>;
}

export type PromptDetail = Schema<'PromptDetail'>;

const skill = ({ namespaceId, name, expectedDigest }: AssetKey) => ({ namespaceId, skillName: name, expectedDigest });
const prompt = ({ namespaceId, name, expectedDigest }: AssetKey) => ({ namespaceId, promptKey: name, expectedDigest });

export async function listAssets(kind: AssetKind, { name, ...rest }: Filter): Promise<Page<Row>> {
  const page: Page<Schema<'SkillSummary'> | Schema<'PromptSummary'>> = await (kind === 'skills'
    ? call('GET', `${SKILLS}/list`, { query: { ...rest, skillName: name } })
    : call('GET', `${PROMPTS}/list`, { query: { ...rest, promptKey: name, search: 'blur' } }));
  const pageItems = page.pageItems.map((one) => {
    const id = 'name' in one ? one.name : one.promptKey;
    const isOffline = 'enable' in one && !one.enable;
    return {
      ...one,
      id,
      name: id,
      latest: one.labels['latest'] ?? '',
      onlineCount: isOffline ? 0 : one.onlineCnt,
    };
  });
  return { ...page, pageItems };
}

export async function readAsset(key: AssetKey): Promise<Asset> {
  if (key.kind === 'skills') {
    const meta: Schema<'SkillMeta'> = await call('GET', SKILLS, { query: skill(key) });
    return { ...meta, switches: meta };
  }
  const meta: Schema<'PromptMeta'> = await call('GET', `${PROMPTS}/governance`, {
    query: prompt(key),
  });
  const versions = meta.versionDetails.map((one) => ({
    ...one,
    author: one.srcUser,
    updateTime: one.gmtModified,
  }));
  return { ...meta, versions };
}

export const assetSubject = (key: AssetKey): Subject<Asset> => ({
  read: () => readAsset(key),
  describe: ({ description, labels, versions, switches }) => ({
    description,
    scope: switches?.scope,
    enable: switches?.enable,
    labels,
    versions: versions.map(({ version, status, author, commitMsg, updateTime }) => ({
      version,
      status,
      author,
      commitMsg,
      changed: new Date(updateTime),
    })),
  }),
});

export const readSkillFiles = (key: AssetKey, version: string): Promise<Schema<'SkillContent'>> =>
  call('GET', `${SKILLS}/version`, { query: { ...skill(key), version } });

export const readPrompt = (key: AssetKey, version: string): Promise<PromptDetail> =>
  call('GET', `${PROMPTS}/version`, { query: { ...prompt(key), version } });

/** Stores a zip file as a draft, and returns the name of the skill. */
export const uploadSkill = (
  file: File,
  query: { namespaceId: string; overwrite: boolean; commitMsg: string },
): Promise<string> =>
  call('POST', `${SKILLS}/upload`, {
    query,
    body: archiveOf(file),
    silenceMillis: ARCHIVE_SILENCE_MILLIS,
  });

/** Stores a draft, and returns its version. `replaces` allows that a draft exists already. */
export const draftPrompt = (form: Form<'POST', `${typeof PROMPTS}/draft`>, replaces: boolean): Promise<string> =>
  replaces ? call('PUT', `${PROMPTS}/draft`, { form }) : call('POST', `${PROMPTS}/draft`, { form });

/** Without a version, `submit` takes the draft, and the other steps take the whole skill. */
export const changeStatus = (
  key: AssetKey,
  step: 'submit' | 'online' | 'offline',
  version?: string,
): Promise<unknown> =>
  key.kind === 'skills'
    ? call('POST', `${SKILLS}/${step}`, { form: { ...skill(key), version } })
    : call('POST', `${PROMPTS}/${step}`, { form: { ...prompt(key), version } });

export const moveLabel = (key: AssetKey, label: string, version: string): Promise<unknown> =>
  key.kind === 'skills'
    ? call('PUT', `${SKILLS}/label`, { form: { ...skill(key), label, version } })
    : call('PUT', `${PROMPTS}/label`, { form: { ...prompt(key), label, version } });

export const setScope = (key: AssetKey, scope: Schema<'SkillMeta'>['scope']): Promise<unknown> =>
  call('PUT', `${SKILLS}/scope`, { form: { ...skill(key), scope } });

export const deleteAsset = (key: AssetKey): Promise<unknown> =>
  key.kind === 'skills'
    ? call('DELETE', SKILLS, { query: skill(key) })
    : call('DELETE', PROMPTS, { query: prompt(key) });

/** Deletes the draft or an offline version. */
export const deleteAssetVersion = (key: AssetKey, version: string): Promise<unknown> =>
  key.kind === 'skills'
    ? call('DELETE', `${SKILLS}/version`, { query: { ...skill(key), version } })
    : call('DELETE', `${PROMPTS}/version`, { query: { ...prompt(key), version } });
