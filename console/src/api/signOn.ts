import type { Login } from './access';
import { call } from './http';

const BASE = '/v1/auth/oidc';

/** The reason why a step of the login has failed. */
export interface SignOnFailure {
  failure: string;
}

/** The address of the console as the browser sees it, which may be the address of a proxy. */
const consoleAddress = () => new URL('.', location.href).href;

export const redirectAddress = () => new URL(`.${BASE}/callback`, location.href).href;

export const readSignOn = (): Promise<{ enabled: boolean; name: string }> => call('GET', `${BASE}/config`);

export const beginSignOn = (): Promise<{ page: string; secret: string } | SignOnFailure> =>
  call('POST', `${BASE}/login`, { form: { console: consoleAddress() } });

export const finishSignOn = (secret: string, response: string): Promise<Login | SignOnFailure> =>
  call('POST', `${BASE}/session`, { form: { console: consoleAddress(), secret, response } });
