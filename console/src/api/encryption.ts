import { call } from './http';
import type { Schema } from './requests';

const PATH = '/v3/console/ops/encryption';

export type Encryption = Schema<'Encryption'>;

export const readEncryption = (): Promise<Encryption> => call('GET', PATH);

export const startEncryption = (): Promise<Encryption> => call('PUT', PATH);

export const stopEncryption = (): Promise<Encryption> => call('DELETE', PATH);
