import { ApiError, call, callBare, readVersioned } from './http';
import type { Form } from './requests';
import type { ClusterStatus, Namespace, ServerState } from './types';
import type { Subject } from './versions';

/** Outside the trusted networks, a node tells its state only after the login. */
const BEFORE_LOGIN: ServerState = {
  version: '',
  startup_mode: '',
  auth_enabled: 'true',
  auth_admin_request: 'false',
  login_page_enabled: 'true',
};

export async function readState(): Promise<ServerState> {
  try {
    return await callBare('GET', '/v3/console/server/state');
  } catch (error) {
    if (error instanceof ApiError && error.isDenied) return BEFORE_LOGIN;
    throw error;
  }
}

/** The console notices a node that hangs by this request, so it gives up early. */
const CLUSTER_SILENCE_MILLIS = 10_000;

export const readCluster = (): Promise<ClusterStatus> =>
  call('GET', '/v3/console/ops/cluster', { silenceMillis: CLUSTER_SILENCE_MILLIS });

const NAMESPACE = '/v3/console/core/namespace';

export const listNamespaces = (): Promise<Namespace[]> => call('GET', `${NAMESPACE}/list`);

export type NamespaceText = Omit<Form<'PUT', typeof NAMESPACE>, 'namespaceId' | 'expectedDigest'>;

/** An empty id makes the server choose one. */
export const createNamespace = (customNamespaceId: string, text: NamespaceText): Promise<boolean> =>
  call('POST', NAMESPACE, { form: { customNamespaceId, ...text } });

export type SeenNamespace = Namespace & { digest: string | undefined };

export const readNamespace = (namespaceId: string): Promise<SeenNamespace> =>
  readVersioned<Namespace, typeof NAMESPACE>(NAMESPACE, { namespaceId });

export const namespaceSubject = (namespaceId: string): Subject<SeenNamespace> => ({
  read: () => readNamespace(namespaceId),
  describe: ({ namespaceShowName, namespaceDesc, configCount }) => ({
    name: namespaceShowName,
    desc: namespaceDesc,
    configCount,
  }),
});

export const updateNamespace = ({ namespace, digest }: SeenNamespace, text: NamespaceText): Promise<boolean> =>
  call('PUT', NAMESPACE, { form: { namespaceId: namespace, ...text, expectedDigest: digest } });

export const removeNamespace = ({ namespace, digest }: SeenNamespace): Promise<boolean> =>
  call('DELETE', NAMESPACE, { query: { namespaceId: namespace, expectedDigest: digest } });
