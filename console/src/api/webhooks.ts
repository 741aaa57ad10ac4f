import { call } from './http';
import type { Form, Schema } from './requests';
import type { Subject } from './versions';

const PATH = '/v3/console/ops/webhook';

/** An absent value stays as it is. */
export type WebhookValues = Form<'POST', typeof PATH>;

export type Format = NonNullable<WebhookValues['format']>;

export type MessageLanguage = NonNullable<WebhookValues['language']>;

export type EventKind = Schema<'Webhook'>['events'][number];

/** A webhook whose format and language are spelled as in a request. */
export type Webhook = Omit<Schema<'Webhook'>, 'format' | 'language'> & {
  format: Format;
  language: MessageLanguage;
};

/** The response has the format and the language in lower case, but requests use upper case. */
export async function listWebhooks(): Promise<Webhook[]> {
  const listed = await call('GET', PATH);
  return listed.map((one) => ({
    ...one,
    format: one.format.toUpperCase() as Format,
    language: one.language.toUpperCase() as MessageLanguage,
  }));
}

export const webhookSubject = (name: string): Subject<Webhook> => ({
  read: async () => (await listWebhooks()).find((one) => one.name === name) ?? null,
  describe: ({ origin, format, signed, events, namespaces, language }) => ({
    origin,
    format,
    signed,
    events,
    namespaces,
    language,
  }),
});

export const addWebhook = (form: WebhookValues): Promise<boolean> => call('POST', PATH, { form });

export const changeWebhook = ({ digest }: Webhook, form: WebhookValues): Promise<boolean> =>
  call('PUT', PATH, { form: { ...form, expectedDigest: digest } });

export const removeWebhook = ({ name, digest }: Webhook): Promise<boolean> =>
  call('DELETE', PATH, { query: { name, expectedDigest: digest } });

export const testWebhook = (name: string): Promise<Schema<'WebhookTest'>> =>
  call('POST', `${PATH}/test`, { form: { name } });
