import { beginSignOn, finishSignOn, type SignOnFailure } from '../api/signOn';
import { keep } from './preferences';

/** The node sends the browser to this fragment, with or without the provider's response. */
const FRAGMENT = '#sign-on';

/** Keys in the session storage. Only this tab can read them, so only this tab can finish. */
const SECRET = 'pharos.sign-on.secret';
const PAGE = 'pharos.sign-on.page';

/** A failure that the node has explained, or the error of a request. */
export type SignOnProblem = SignOnFailure | { error: unknown };

let startProblem: SignOnProblem | undefined;

/** Returns the error of the login that ran when this page loaded. */
export const problemAtStart = () => startProblem;

export function forgetProblemAtStart(): void {
  startProblem = undefined;
}

/** Sends the browser to the provider. Returns a problem if that is not possible. */
export async function goToProvider(): Promise<SignOnProblem | undefined> {
  try {
    const begun = await beginSignOn();
    if ('failure' in begun) return begun;
    sessionStorage.setItem(SECRET, begun.secret);
    sessionStorage.setItem(PAGE, location.hash);
    location.assign(begun.page);
    return undefined;
  } catch (error) {
    return { error };
  }
}

async function finish(response: string): Promise<SignOnProblem | undefined> {
  // Without a secret, the node explains that the login was not begun in this tab.
  const secret = sessionStorage.getItem(SECRET) ?? 'none';
  sessionStorage.removeItem(SECRET);
  try {
    const login = await finishSignOn(secret, response);
    if ('failure' in login) return login;
    keep('token', login.accessToken);
    return undefined;
  } catch (error) {
    return { error };
  }
}

/** Begins or finishes a login if the address asks for it. Call this before the router starts. */
export async function continueSignOn(): Promise<void> {
  if (!location.hash.startsWith(FRAGMENT)) return;
  const response = location.hash.slice(`${FRAGMENT}?`.length);
  history.replaceState(null, '', location.pathname + (sessionStorage.getItem(PAGE) ?? ''));
  sessionStorage.removeItem(PAGE);
  startProblem = await (response === '' ? goToProvider() : finish(response));
}
