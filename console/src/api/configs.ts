import { readEvents } from './events';
import { ApiError, call, send, unwrap, type Result } from './http';
import type { Form, Query, Schema, With } from './requests';
import type {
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
  StoredConfig,
  Version,
} from './types';
import type { Subject } from './versions';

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

export async function readStored({ namespaceId, groupName, dataId }: ConfigKey): Promise<StoredConfig> {
  const { main, ...rest } = await call('GET', OPS, { query: { namespaceId, groupName, dataId } });
  return { ...rest, current: main ?? null };
}

export const configSubject = (key: ConfigKey): Subject<StoredConfig> => ({
  names: key,
  read: () => readStored(key),
  describe: ({ current, grays }) => ({
    ...(current && { type: current.type, desc: current.desc, appName: current.appName, tags: current.configTags }),
    content: current?.content ?? null,
    ...Object.fromEntries(grays.map((one) => [`gray ${one.rule}`, one.content])),
  }),
});

/** The version of a configuration on which a write is based. */
export type Base = ConfigKey & { expectedDigest: string };

export const baseOf = (key: ConfigKey, { digest }: { digest: string }): Base => ({ ...key, expectedDigest: digest });

/**
 * Publishes to all clients. An omitted field keeps its value, unless `row` supplies it.
 *
 * @param row the history row that the fields come from
 */
export const publish = (base: Base, fields: Partial<ConfigFields>, row?: string): Promise<boolean> =>
  call('PATCH', OPS, { form: { ...base, ...fields, row } });

/** Publishes a content to the clients with a tag. */
export const releaseToTag = (base: Base, tag: string, content: string): Promise<boolean> =>
  call('POST', `${BASE}/config`, { form: { ...base, content, tag } });

/** Starts the gray release by address; without a content, gives the one that it has to other clients. */
export const releaseGray = (base: Base, { addresses, percent }: GrayClients, content?: string): Promise<boolean> =>
  call('PUT', `${OPS}/gray`, {
    form: { ...base, addresses: addresses.join(','), percent, content },
  });

/** `force` lets the promotion undo a publication to all that came after the start of the gray release. */
export const promoteGray = (base: Base, { name }: GrayRelease, force: boolean): Promise<boolean> =>
  call('POST', `${OPS}/gray/promote`, { form: { ...base, name, force } });

export const removeConfigs = (configs: { id: string; digest: string }[]): Promise<boolean> =>
  call('POST', `${OPS}/remove`, {
    form: { ids: configs.map((one) => one.id).join(), expectedDigest: configs.map((one) => one.digest).join() },
  });

export const listGrayReleases = (key: ConfigKey): Promise<GrayRelease[]> => call('GET', `${OPS}/gray`, { query: key });

export const endGrayRelease = (base: Base, { name }: GrayRelease): Promise<boolean> =>
  call('DELETE', `${OPS}/gray`, { query: { ...base, name } });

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

/** Reads the answer of an import or a clone. A refusal may still name the reasons for single files. */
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

async function previewOf(response: Response): Promise<ImportPreview> {
  const { code, message, data } = (await response.json()) as Result<ImportPreview>;
  return code === 0 ? data : { ...data, refusal: message ?? '' };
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
  return send('POST', `${OPS}/import/preview`, options, previewOf);
}

/** Imports a file. The server stops where it is when the signal aborts. */
export function importConfigs(
  file: File,
  query: Query<'POST', `${typeof OPS}/import`>,
  { signal, onProgress }: Run,
): Promise<ImportResult> {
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

export type Cloning = Form<'POST', `${typeof OPS}/clone`>;

export const previewClone = (form: Cloning, signal: AbortSignal): Promise<ImportPreview> =>
  send('POST', `${OPS}/clone/preview`, { form, signal }, previewOf);

export const cloneConfigs = (form: Cloning): Promise<ImportResult> =>
  send('POST', `${OPS}/clone`, { form, silenceMillis: ARCHIVE_SILENCE_MILLIS }, async (response) =>
    resultOf(response.status, await response.text()),
  );
