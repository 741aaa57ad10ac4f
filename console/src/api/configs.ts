import type { Translate } from '../i18n';
import { readEvents } from './events';
import { ApiError, call, send, unwrap, type Result } from './http';
import type { Headers, Query, Schema, With } from './requests';
import type {
  ConfigDetail,
  ConfigFields,
  ConfigKey,
  ConfigSummary,
  DeletedConfig,
  Export,
  GrayClients,
  GrayConfig,
  GrayRelease,
  ImportPreview,
  ImportResult,
  Page,
  Version,
} from './types';

const BASE = '/v3/console/cs';
const OPS = '/v3/console/ops/config';

/** Sending or receiving an archive takes its time. */
export const ARCHIVE_SILENCE_MILLIS = 300_000;

/** Parts of texts, in upper or lower case; with a `*`, a pattern for the whole text. */
export type ConfigFilter = With<Query<'GET', '/v3/console/ops/config/list'>, 'namespaceId' | 'pageNo' | 'pageSize'>;

export type ImportPolicy = NonNullable<Query<'POST', '/v3/console/ops/config/import'>['policy']>;

export const listConfigs = (filter: ConfigFilter, signal?: AbortSignal): Promise<Page<ConfigSummary>> =>
  call('GET', `${OPS}/list`, { query: filter, ...(signal ? { signal } : {}) });

/** Lists the configurations that have gray releases, but no version for all clients. */
export const listGrayOnly = (namespaceId: string, pageSize: number): Promise<Page<GrayConfig>> =>
  call('GET', `${OPS}/grays`, { query: { namespaceId, withoutFormal: true, pageSize } });

export const listDeleted = (filter: ConfigFilter): Promise<Page<DeletedConfig>> =>
  call('GET', `${OPS}/deleted`, { query: filter });

/** Returns null when there is none. */
export const readConfig = (key: ConfigKey): Promise<ConfigDetail | null> =>
  call('GET', `${BASE}/config`, { query: key });

interface Origin {
  /** The md5 of the content to replace, or null for none: another one there makes it fail. */
  replaces?: string | null | undefined;
  /** History row that the fields come from. */
  row?: string | undefined;
}

/** Publishes to all clients. An omitted field keeps its value, unless `row` supplies it. */
export function publish(key: ConfigKey, fields: Partial<ConfigFields>, { replaces, row }: Origin): Promise<boolean> {
  const headers: Headers<'PATCH', typeof OPS> = {};
  if (replaces === null) headers['If-None-Match'] = '*';
  else if (replaces !== undefined) headers['If-Match'] = replaces;
  return call('PATCH', OPS, { form: { ...key, ...fields, row }, headers });
}

/** Publishes a content to the clients with a tag. */
export const releaseToTag = (key: ConfigKey, tag: string, content: string): Promise<boolean> =>
  call('POST', `${BASE}/config`, { form: { ...key, content, tag } });

/** Starts the gray release by address; without a content, gives the one that it has to other clients. */
export const releaseGray = (key: ConfigKey, { addresses, percent }: GrayClients, content?: string): Promise<boolean> =>
  call('PUT', `${OPS}/gray`, {
    form: { ...key, addresses: addresses.join(','), percent, content },
  });

/**
 * Is refused if the gray release has another content by now. `force` lets it undo a publication to
 * all that came after its start.
 */
export const promoteGray = (key: ConfigKey, { name, md5 }: GrayRelease, force: boolean): Promise<boolean> =>
  call('POST', `${OPS}/gray/promote`, { form: { ...key, name, md5, force } });

export const removeConfig = (key: ConfigKey): Promise<boolean> => call('DELETE', `${BASE}/config`, { query: key });

export const removeConfigs = (ids: string[]): Promise<boolean> =>
  call('DELETE', `${BASE}/config/batchDelete`, { query: { ids: ids.join(',') } });

export const listGrayReleases = (key: ConfigKey): Promise<GrayRelease[]> => call('GET', `${OPS}/gray`, { query: key });

export const endGrayRelease = (key: ConfigKey, { name }: GrayRelease): Promise<boolean> =>
  call('DELETE', `${OPS}/gray`, { query: { ...key, name } });

/** `grayCount` of all listeners receive a gray release. */
export const listListeningClients = (
  key: ConfigKey,
  pageNo: number,
  pageSize: number,
): Promise<Schema<'ListenerPage'>> => call('GET', `${OPS}/listeners`, { query: { ...key, pageNo, pageSize } });

export const listVersions = (key: ConfigKey, pageNo: number, pageSize: number): Promise<Page<Version>> =>
  call('GET', `${OPS}/versions`, { query: { ...key, pageNo, pageSize } });

export const readVersion = (key: ConfigKey, row: string): Promise<Schema<'VersionContent'>> =>
  call('GET', `${OPS}/version`, { query: { ...key, row } });

const download = <P extends `${typeof OPS}/export` | `${typeof BASE}/config/export2`>(
  path: P,
  query: Query<'GET', P>,
): Promise<Export> =>
  send('GET', path, { query, silenceMillis: ARCHIVE_SILENCE_MILLIS }, async (response) => ({
    file: await response.blob(),
    graysLeftOut: Number(response.headers.get('Gray-Releases-Left-Out') ?? 0),
  }));

/** Returns a ZIP file of all configurations that a search finds. */
export const exportFound = (filter: ConfigFilter): Promise<Export> => download(`${OPS}/export`, filter);

export const exportSelected = (configs: ConfigSummary[]): Promise<Export> =>
  download(`${BASE}/config/export2`, { ids: configs.map((one) => one.id).join(',') });

/** Observer of a change of many configurations. */
export interface Run {
  signal: AbortSignal;
  onProgress: (written: number, total: number) => void;
}

/** Reads the answer of an import or a copy; one that stored nothing may still name the reasons. */
function resultOf(status: number, text: string): ImportResult {
  const { data } = JSON.parse(text) as { data?: Partial<ImportResult> | null };
  const hasReasons = data?.unrecognizedData !== undefined || data?.ignoredData !== undefined;
  return (hasReasons ? data : unwrap(status, text)) as ImportResult;
}

export function archiveOf(file: File): FormData {
  const body = new FormData();
  body.set('file', file);
  return body;
}

/** Returns what the import of a file would do, and changes nothing. */
export function previewImport(
  file: File,
  namespaceId: string,
  policy: ImportPolicy,
  signal: AbortSignal,
): Promise<ImportPreview> {
  const query = { namespaceId, policy };
  const options = { query, body: archiveOf(file), signal, silenceMillis: ARCHIVE_SILENCE_MILLIS };
  return send('POST', `${OPS}/import/preview`, options, async (response) => {
    const { code, message, data } = (await response.json()) as Result<Schema<'ImportPreview'>>;
    return code === 0 ? data : { ...data, refusal: message ?? '' };
  });
}

/** Imports a file. The server stops where it is when the signal aborts. */
export function importConfigs(
  file: File,
  namespaceId: string,
  policy: ImportPolicy,
  { signal, onProgress }: Run,
): Promise<ImportResult> {
  const query = { namespaceId, policy };
  const options = { query, body: archiveOf(file), signal, silenceMillis: ARCHIVE_SILENCE_MILLIS };
  return send('POST', `${OPS}/import`, options, async (response, onPiece) => {
    let result: string | undefined;
    const onEvent = (event: string) => {
      const parsed = JSON.parse(event) as Schema<'ImportEvent'>;
      if ('written' in parsed) onProgress(parsed.written, parsed.total);
      else result = event;
    };
    await readEvents(response, onEvent, onPiece);
    if (result === undefined) throw new ApiError(0, 0, '');
    return resultOf(response.status, result);
  });
}

/** How many configurations are copied at a time. */
const COPIED = 50;

/** Copies configurations, some at a time. Stops at the first that exists if the policy says so. */
export async function cloneConfigs(
  targetNamespaceId: string,
  policy: ImportPolicy,
  configs: ConfigSummary[],
  { signal, onProgress }: Run,
  t: Translate,
): Promise<ImportResult> {
  const all = {
    succCount: 0,
    failData: [] as Schema<'NotStored'>[],
    skipData: [] as Schema<'NotStored'>[],
    unrecognizedData: [] as Schema<'FileRemark'>[],
    grayData: [] as Schema<'NotStored'>[],
  };
  for (let done = 0; done < configs.length; done += COPIED) {
    onProgress(done, configs.length);
    signal.throwIfAborted();
    if (policy === 'ABORT' && all.failData.length > 0) {
      const reason = t('cloning stopped before it reached this configuration');
      const left = configs
        .slice(done)
        .map(({ dataId, groupName }) => ({ dataId, group: groupName, reason, reasonZh: reason }));
      all.skipData.push(...left);
      break;
    }
    const options = {
      query: { targetNamespaceId, policy },
      json: configs
        .slice(done, done + COPIED)
        .map(({ id, dataId, groupName }) => ({ cfgId: id, dataId, group: groupName })),
    };
    const result = await send('POST', `${BASE}/config/clone`, options, async (response) =>
      resultOf(response.status, await response.text()),
    );
    all.succCount += result.succCount;
    all.unrecognizedData.push(...(result.unrecognizedData ?? []));
    for (const list of ['failData', 'skipData', 'grayData'] as const) {
      all[list].push(...(result[list] ?? []));
    }
  }
  return all;
}
