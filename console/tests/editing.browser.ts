import { beforeAll, expect, test } from 'vitest';
import { screenshot } from './browser';
import {
  answer,
  append,
  button,
  call,
  configIn,
  createNamespace,
  createUser,
  data,
  dialog,
  pathOf,
  publish,
  publishDraft,
  read,
  withBrowser,
} from './shared';

const open = withBrowser();

beforeAll(() => createNamespace('editing'));

test('typed text outlives a click on the menu, a reload and the end of the login', async () => {
  const config = configIn('editing', 'draft.txt');
  await publish(config, { content: 'first' });
  const page = await open(pathOf(config), { token: await createUser('eve', 'editing:*:*', 'rw') });
  await append(page, ' typed');
  await page.getByLabel('Description').fill('why');

  await page.getByRole('link', { name: 'Services' }).click();
  await page.getByRole('heading', { name: 'Services' }).waitFor();
  await screenshot(page, 'draft-elsewhere');
  await page.getByRole('link', { name: 'draft.txt · editing' }).click();
  await page.getByText('first typed').waitFor();

  const questions: string[] = [];
  page.on('dialog', (question) => {
    questions.push(question.type());
    void question.accept();
  });
  await page.reload();
  await page.getByText('first typed').waitFor();
  expect(questions).toEqual(['beforeunload']);

  // A new password ends a token as its expiry does, without the wait.
  await button(page, 'Publish …').click();
  await page.getByText('To all clients (0 listen now)').waitFor();
  await data('PUT', 'v3/auth/user', { username: 'eve', newPassword: 'another-one' });
  // The page may ask for the login before the click, when it reads something again.
  await button(page, 'Publish').dispatchEvent('click');
  await page.getByText('Your login has ended').waitFor();
  await screenshot(page, 'login-ended');
  await page.getByLabel('Password').fill('another-one');
  await button(page, 'Log in').click();
  await page.getByText('Your login has ended').waitFor({ state: 'detached' });
  await answer(page, 'Publish');
  await page.getByText('Not published yet').waitFor({ state: 'detached' });
  expect(await read(config)).toMatchObject({ content: 'first typed', desc: 'why' });
});

test('a new configuration is a draft too, and a click beside a dialog leaves it open', async () => {
  const page = await open('configs/edit?namespaceId=editing');
  await page.getByPlaceholder('application.yaml').fill('new.yaml');
  await append(page, 'a: 1');
  await page.getByRole('link', { name: 'Services' }).click();
  await button(page, 'plus New service').click();
  await dialog(page).getByLabel('Service').fill('typed');
  await page.mouse.click(5, 700);
  await dialog(page).getByLabel('Group').fill('G');
  expect(await dialog(page).getByLabel('Service').inputValue()).toBe('typed');
  await answer(page, 'Cancel');
  await page.getByRole('link', { name: 'New configuration · editing' }).click();
  await publishDraft(page);
  expect(await read(configIn('editing', 'new.yaml'))).toMatchObject({
    content: 'a: 1',
    type: 'yaml',
  });
});

test('line ends stay as they were', async () => {
  const config = configIn('editing', 'windows.properties');
  await publish(config, { content: 'a=1\r\nb=2\nc=3\r\nd=4' });
  const page = await open(pathOf(config));
  await page.getByText('d=4').waitFor();
  expect(await page.getByText('Not published yet').count()).toBe(0);
  await append(page, '\ne=5');
  await publishDraft(page);
  expect((await read(config))?.['content']).toBe('a=1\r\nb=2\nc=3\r\nd=4\r\ne=5');
});

test('a publication changes only what was edited', async () => {
  const config = configIn('editing', 'described.txt');
  const fields = { content: 'one', appName: 'shop', configTags: 'a,b', schema: 'its schema' };
  await publish(config, { ...fields, desc: 'old' });
  const page = await open(pathOf(config));
  await append(page, ' two');
  await page.getByLabel('Application').fill('');
  await button(page, 'Publish …').click();
  await page.getByText('Application shop → –').waitFor();
  await publish(config, { ...fields, desc: 'of a colleague' });
  await answer(page, 'Publish');
  await page.getByText('Description old → of a colleague').waitFor();
  await answer(page, 'Put the result into the editor');
  await button(page, 'Publish …').click();
  await answer(page, 'Publish');
  await page.getByText('Published', { exact: true }).waitFor();
  expect(await read(config)).toMatchObject({
    content: 'one two',
    desc: 'of a colleague',
    appName: '',
    configTags: 'a,b',
  });
  const all = { tenant: 'editing', group: config.groupName, dataId: config.dataId, show: 'all' };
  expect(await call('GET', 'v1/cs/configs', all)).toContain('"schema":"its schema"');
});

test('a secret is hidden until it is asked for, and its draft is not stored', async () => {
  const config = configIn('editing', 'cipher-db.txt');
  await publish(config, { content: 'hunter2' });
  const page = await open(pathOf(config));
  await button(page, 'Show the content').waitFor();
  expect(await page.content()).not.toContain('hunter2');
  await screenshot(page, 'secret');

  await button(page, 'Show the content').click();
  await append(page, ' more');
  expect(await page.evaluate(() => JSON.stringify(sessionStorage))).not.toContain('hunter2');
  await publishDraft(page);
  expect(await read(config)).toMatchObject({ content: 'hunter2 more' });
  await page.reload();
  await button(page, 'Show the content').waitFor();
});
