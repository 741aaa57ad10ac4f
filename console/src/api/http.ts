import type { Data, Form, Headers, Json, Method, OpsPath, Path, Query, Schema } from './requests';

/** A refusal as the server describes it: a code, its values, and the whole message in each language. */
export type CodedError = Schema<'CodedError'>;

/** A request that the server has refused, or that did not reach it (status 0). */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    readonly code: number,
    message: string,
    readonly coded?: CodedError,
  ) {
    super(message);
    this.name = 'ApiError';
  }

  /** A proxy answers without a code; the node itself has one for a change of unknown outcome. */
  get isUnreachable(): boolean {
    return this.status === 0 || (this.code === 0 && (this.status === 502 || this.status === 504));
  }

  get isDenied(): boolean {
    return this.status === 401 || this.status === 403;
  }
}

/** A request that was given up because the server said nothing for too long. */
export class SilenceError extends ApiError {
  constructor(readonly seconds: number) {
    super(0, 0, '');
  }
}

const SILENCE_MAX_MILLIS = 30_000;

/** The response header with which Nacos' routes send a digest. */
export const DIGEST_HEADER = 'Pharos-Digest';

type Parameters = Record<string, string | number | boolean | undefined>;

interface Options<Q, F, J, H> {
  query?: Q;
  form?: F;
  json?: J;
  body?: FormData;
  headers?: H;
  signal?: AbortSignal;
  /** How long the server may say nothing. */
  silenceMillis?: number;
}

/** The parts of a request, with the names and types that the OpenAPI document has for them. */
type OptionsOf<M extends Method, P extends Path<M>> = Options<Query<M, P>, Form<M, P>, Json<M, P>, Headers<M, P>>;

type AnyOptions = Options<Parameters, Parameters, unknown, Parameters>;

/** Reads a response; one that takes long calls `onPiece` for each sign of life. */
type Reader<T> = (response: Response, onPiece: () => void) => Promise<T>;

/** The envelope of the interface's answers. Code 0 means success. */
export interface Result<T> {
  code: number;
  message: string | null;
  data: T;
}

let token = '';
let onDenied: () => void = () => undefined;

export function setToken(value: string): void {
  token = value;
}

/** Sets what to do when the server no longer accepts the token. */
export function whenDenied(action: () => void): void {
  onDenied = action;
}

function encode(parameters: Parameters): URLSearchParams {
  const encoded = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters)) {
    if (value !== undefined) encoded.set(name, String(value));
  }
  return encoded;
}

/** Sends a request to a path below the page's own folder, and reads its response. */
export async function send<T, M extends Method, P extends Path<M>>(
  method: M,
  path: P,
  options: OptionsOf<M, P>,
  read: Reader<T>,
): Promise<T> {
  const { signal, silenceMillis = SILENCE_MAX_MILLIS } = options;
  signal?.throwIfAborted();
  const abort = new AbortController();
  const stop = () => abort.abort();
  signal?.addEventListener('abort', stop);
  let timer = setTimeout(stop, silenceMillis);
  const waitAnew = () => {
    clearTimeout(timer);
    timer = setTimeout(stop, silenceMillis);
  };
  try {
    const response = await fetchAccepted(method, `.${path}`, options as AnyOptions, abort.signal);
    return await read(response, waitAnew);
  } catch (error) {
    signal?.throwIfAborted();
    if (abort.signal.aborted) throw new SilenceError(silenceMillis / 1000);
    // Browsers report a broken connection as a TypeError.
    throw error instanceof TypeError ? new ApiError(0, 0, '') : error;
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', stop);
  }
}

async function fetchAccepted(method: string, path: string, options: AnyOptions, signal: AbortSignal) {
  const query = encode(options.query ?? {}).toString();
  const headers = Object.fromEntries(encode(options.headers ?? {}));
  headers['Pharos-Errors'] = 'coded';
  const sentToken = token;
  if (token) headers['Authorization'] = `Bearer ${token}`;
  let body: BodyInit | null = options.body ?? null;
  if (options.form) body = encode(options.form);
  if (options.json !== undefined) {
    body = JSON.stringify(options.json);
    headers['Content-Type'] = 'application/json';
  }
  const response = await fetch(query ? `${path}?${query}` : path, {
    method,
    headers,
    body,
    signal,
  });
  if (response.ok) return response;
  const failure = readFailure(response.status, await response.text());
  // A refused right and an ended login have the same status; only the latter asks for a login.
  const hasEnded = response.status === 401 || failure.coded?.code === 'unauthenticated';
  if (hasEnded && token === sentToken) onDenied();
  throw failure;
}

/** Reads the message out of an error, which comes as JSON of several forms, or as text. */
export function readFailure(status: number, text: string): ApiError {
  try {
    const answer = JSON.parse(text) as {
      code?: unknown;
      message?: unknown;
      data?: unknown;
      error?: CodedError | string;
    };
    const parts = [answer.data, answer.message].filter(
      (part): part is string => typeof part === 'string' && part !== '',
    );
    const code = typeof answer.code === 'number' ? answer.code : 0;
    // The error page for an unknown path has a text in the field "error".
    const coded = typeof answer.error === 'object' ? answer.error : undefined;
    return new ApiError(status, code, parts[0] ?? text, coded);
  } catch {
    return new ApiError(status, 0, text.replace(/^caused: |;\s*$/g, '').trim());
  }
}

/** Calls Pharos' own API, and returns the data with the type that the OpenAPI document gives. */
export function call<M extends Method, P extends Path<M> & OpsPath>(
  method: M,
  path: P,
  options?: OptionsOf<M, P>,
): Promise<Data<M, P>>;
/** Calls any other path, and returns the data with the type that the caller expects. */
export function call<T, M extends Method, P extends Exclude<Path<M>, OpsPath>>(
  method: M,
  path: P,
  options?: OptionsOf<M, P>,
): Promise<T>;
export function call<M extends Method, P extends Path<M>>(
  method: M,
  path: P,
  options: OptionsOf<M, P> = {},
): Promise<unknown> {
  return send(method, path, options, async (response) => unwrap(response.status, await response.text()));
}

/** Reads one of Nacos' routes, and adds the digest that comes in a header. */
export const readVersioned = <T, P extends Path<'GET'>>(path: P, query: Query<'GET', P>) =>
  send('GET', path, { query }, async (response) => ({
    ...(unwrap(response.status, await response.text()) as T),
    digest: response.headers.get(DIGEST_HEADER) ?? undefined,
  }));

/** Sends a request whose answer has no envelope. */
export const callBare = <T, M extends Method, P extends Path<M>>(
  method: M,
  path: P,
  options: OptionsOf<M, P> = {},
): Promise<T> => send(method, path, options, (response) => response.json() as Promise<T>);

/** Returns the data in the envelope of an answer. */
export function unwrap(status: number, text: string): unknown {
  const result = JSON.parse(text) as Result<unknown>;
  if (result.code !== 0 && result.code !== 200) throw readFailure(status, text);
  return result.data;
}
