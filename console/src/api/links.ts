import { call } from './http';
import type { Form, Schema } from './requests';

const PATH = '/v3/console/ops/link';

/** These requests wait for the other side, so they may take longer than other requests. */
const silenceMillis = 120_000;

/** An absent value stays as it is, or gets its default in a new link. */
export type LinkValues = Form<'POST', typeof PATH>;

export type Direction = LinkOptions['instances'];

export type Names = Schema<'Names'>;

export type Problem = Schema<'LinkProblem'>;

export type Problems = Pick<LinkStatus, 'problemCount' | 'problems'>;

export type LinkOptions = Omit<Schema<'SilentLink'>, keyof Schema<'LinkStatus'>>;

export type LinkStatus = Schema<'LinkStatus'>;

export type Link = Schema<'Link'>;

export type MoveStep = Schema<'MoveStep'>;

export type Flow = Schema<'LinkFlow'>;

export type Preview = Schema<'LinkPreview'>;

export const listLinks = (): Promise<Link[]> => call('GET', PATH);

/** Returns the link with its checklist. This is expensive for the other side, so never poll it. */
export async function checkMove(name: string): Promise<Link | undefined> {
  const links = await call('GET', PATH, { query: { name, clients: true } });
  return links[0];
}

export const previewLink = (form: LinkValues): Promise<Preview> =>
  call('POST', `${PATH}/preview`, { form, silenceMillis });

export const addLink = (form: LinkValues): Promise<boolean> => call('POST', PATH, { form, silenceMillis });

export const changeLink = ({ digest }: LinkOptions, form: LinkValues, force: boolean): Promise<boolean> =>
  call('PUT', PATH, { form: { ...form, force, expectedDigest: digest }, silenceMillis });

/** `clean` is false if copies may remain on the other side. */
export const removeLink = ({ name, digest }: LinkOptions): Promise<Schema<'LinkRemoval'>> =>
  call('DELETE', PATH, { query: { name, expectedDigest: digest }, silenceMillis });

/** Returns the configurations that the link will overwrite. The item `*` selects all of them. */
export const overwrite = (name: string, items: string[]): Promise<Schema<'LinkOverwrite'>> =>
  call('POST', `${PATH}/overwrite`, { form: { name, configurations: items.join(',') } });
