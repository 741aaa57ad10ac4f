import { call } from './http';

const PATH = '/v3/console/ops/encryption';

export interface Encryption {
  phase: 'UNUSED' | 'CONVERTING' | 'ERASING' | 'DONE';
  /** The id of the key in use, or empty if encryption is off. */
  key: string;
  /** The ids of the keys in this node's key file, oldest first. */
  keys: string[];
  waitingFor: string[];
  trouble: string;
  database: boolean;
}

export const readEncryption = (): Promise<Encryption> => call('GET', PATH);

export const startEncryption = (): Promise<Encryption> => call('PUT', PATH);

export const stopEncryption = (): Promise<Encryption> => call('DELETE', PATH);
