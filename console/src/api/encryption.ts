import { call } from './http';
import type { Schema } from './requests';

const PATH = '/v3/console/ops/encryption';

export type Encryption = Schema<'Encryption'>;

/** Reads the state that this node knows, which also works without a quorum. */
export const readEncryption = (): Promise<Encryption> => call('GET', PATH, { query: { local: true } });

export const startEncryption = (): Promise<Encryption> => call('PUT', PATH);

export const stopEncryption = (force: boolean): Promise<Encryption> => call('DELETE', PATH, { query: { force } });
