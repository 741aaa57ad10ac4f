// Runs an OpenID Connect provider for the tests. TestProvider in testkit starts it.
import { createServer } from 'node:http';
import process from 'node:process';
import { text } from 'node:stream/consumers';
import { URLSearchParams } from 'node:url';
import Provider from 'oidc-provider';

const { port, jwks, secret, callbacks, aheadSeconds } = JSON.parse(process.argv[2]);

const realNow = Date.now;
Date.now = () => realNow() + aheadSeconds * 1000;

/** The claims by subject. A login can choose other claims than these. */
const people = new Map([
  ['ann', { preferred_username: 'ann', roles: ['developers'] }],
  ['olga', { preferred_username: 'olga', roles: ['nacos-admin'] }],
]);

/** Returns a person's claims. The claim `failsIn: 'userinfo'` makes the UserInfo endpoint fail. */
function claimsOf(sub, use) {
  if (people.get(sub)?.failsIn === use) throw new Error('the test has asked for this failure');
  return { sub, ...people.get(sub) };
}

const provider = new Provider(`http://127.0.0.1:${port}`, {
  jwks,
  cookies: { keys: [secret] },
  clients: [
    { client_id: 'pharos', client_secret: secret, redirect_uris: callbacks },
    {
      client_id: 'shop',
      client_secret: secret,
      grant_types: ['client_credentials'],
      response_types: [],
    },
  ],
  claims: { profile: ['preferred_username', 'roles'] },
  pkce: { required: () => true },
  findAccount: (_, sub) => ({ accountId: sub, claims: (use) => claimsOf(sub, use) }),
  extraTokenClaims: () => ({ roles: ['developers'] }),
  features: {
    // The built-in pages load fonts from the internet.
    devInteractions: { enabled: false },
    clientCredentials: { enabled: true },
    resourceIndicators: {
      defaultResource: (_, client) => (client.clientId === 'shop' ? 'urn:pharos' : undefined),
      getResourceServerInfo: () => ({ scope: '', audience: 'pharos', accessTokenFormat: 'jwt' }),
    },
  },
  renderError: (context, error) => {
    context.body = error;
  },
});

/** Shows a login form that accepts any password, and finishes the login with full consent. */
async function logIn(request, response) {
  if (request.method === 'GET') {
    response.setHeader('Content-Type', 'text/html');
    response.end('<form method=post><input name=username><input name=password><button>Sign In');
    return;
  }
  const form = new URLSearchParams(await text(request));
  const accountId = form.get('username');
  if (form.has('claims')) people.set(accountId, JSON.parse(form.get('claims')));
  const grant = new provider.Grant({ accountId, clientId: 'pharos' });
  grant.addOIDCScope('openid profile');
  const result = { login: { accountId }, consent: { grantId: await grant.save() } };
  await provider.interactionFinished(request, response, result);
}

const serve = provider.callback();
createServer((request, response) => {
  response.setHeader('Date', new Date(Date.now()).toUTCString());
  return (request.url.startsWith('/interaction/') ? logIn : serve)(request, response);
}).listen(port, '127.0.0.1', () => process.stdout.write('listening\n'));

// Ends together with the process that has started it.
process.stdin.on('end', () => process.exit()).resume();
