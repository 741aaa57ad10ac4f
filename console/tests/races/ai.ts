import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { answer, button, data, upload, WAIT } from '../shared';
import { zipOf } from '../zip';
import { field, REFUSED, type Race, type Races } from './race';

const PROMPT = 'v3/console/ai/prompt';

const prompt = (namespaceId: string) => ({ namespaceId, promptKey: 'thing' });

const skill = zipOf({ 'SKILL.md': '---\nname: thing\ndescription: Fills forms\n---\n' });

const pathOf = (namespaceId: string, tab: string) => `ai?namespaceId=${namespaceId}&tab=${tab}`;

const withPrompt = (path: string) => async (namespaceId: string) => {
  await data('POST', path, { ...prompt(namespaceId), template: 'first' });
  return pathOf(namespaceId, 'prompts');
};

const draft = (namespaceId: string) =>
  data('PUT', `${PROMPT}/draft`, { ...prompt(namespaceId), template: 'second', commitMsg: 'of the colleague' });

const putServer = (method: string, namespaceId: string, version: string) =>
  data(method, 'v3/console/ai/mcp', {
    namespaceId,
    serverSpecification: JSON.stringify({ name: 'thing', protocol: 'stdio', versionDetail: { version } }),
  });

async function withServer(namespaceId: string) {
  await putServer('POST', namespaceId, '1.0');
  await putServer('PUT', namespaceId, '2.0');
  return pathOf(namespaceId, 'mcp');
}

const inDetails = (name: string) => async (page: Page) => {
  await page.getByText('thing', { exact: true }).click();
  await button(page, name).click();
};

const ofPrompt = (opener: string, press: string, path = PROMPT): Race => ({
  name: `"${opener}" at a prompt`,
  setUp: withPrompt(path),
  open: inDetails(opener),
  press,
  interfere: draft,
  sees: [REFUSED, 'of the colleague'],
});

const ofServer = (opener: string): Race => ({
  name: `"${opener}" at an MCP server`,
  setUp: withServer,
  open: inDetails(opener),
  press: 'Delete',
  interfere: (namespaceId) => putServer('PUT', namespaceId, '3.0-colleague'),
  sees: [REFUSED, '3.0-colleague'],
});

async function describe(page: Page, who: string) {
  await inDetails('Edit')(page);
  await field(page, 'Description').fill(`of the ${who}`);
}

export const AI_RACES: Races = {
  'pages/ai/PromptDialog.tsx': [
    {
      name: 'the draft of a prompt',
      setUp: withPrompt(`${PROMPT}/draft`),
      open: async (page, who) => {
        await inDetails('Edit')(page);
        await field(page, who === 'user' ? 'Description' : 'Template').fill(`of the ${who}`);
      },
      press: 'Save',
      sees: [REFUSED, 'of the colleague'],
      then: async (page, namespaceId) => {
        await answer(page, 'Close');
        await answer(page, 'Save');
        const readMeta = () => data<{ editingVersion: string }>('GET', `${PROMPT}/governance`, prompt(namespaceId));
        await expect.poll(readMeta, WAIT).toMatchObject({ description: 'of the user' });
        const version = { ...prompt(namespaceId), version: (await readMeta()).editingVersion };
        expect(await data('GET', `${PROMPT}/version`, version)).toMatchObject({ template: 'of the colleague' });
      },
    },
  ],
  'pages/ai/AssetActions.tsx': [
    ofPrompt('Publish', 'Publish', `${PROMPT}/draft`),
    ofPrompt('Take offline', 'Take offline'),
    ofPrompt('Delete all versions', 'Delete'),
    {
      ...ofPrompt('Move a label here', 'Save'),
      open: async (page) => {
        await inDetails('Move a label here')(page);
        await field(page, 'Label').fill('stable');
      },
    },
    {
      name: 'making a skill public',
      setUp: async (namespaceId) => {
        await upload('v3/console/ai/skills/upload', { namespaceId }, skill);
        return pathOf(namespaceId, 'skills');
      },
      open: inDetails('Make public'),
      press: 'Make public',
      interfere: (namespaceId) =>
        upload('v3/console/ai/skills/upload', { namespaceId, overwrite: 'true', commitMsg: 'of the colleague' }, skill),
      sees: [REFUSED, 'of the colleague'],
    },
  ],
  'pages/ai/SkillDialog.tsx': [
    {
      name: 'the upload of a skill',
      setUp: (namespaceId) => Promise.resolve(pathOf(namespaceId, 'skills')),
      open: async (page) => {
        await button(page, 'Upload a skill').click();
        const file = { name: 'a.zip', mimeType: 'application/zip', buffer: skill };
        await page.locator('input[type=file]').setInputFiles(file);
      },
      press: 'Upload',
      sees: ['already has this draft'],
    },
  ],
  'pages/ai/VersionActions.tsx': [ofServer('Delete this version'), ofServer('Delete all versions')],
  'pages/ai/VersionDialog.tsx': [
    { name: 'an MCP server', setUp: withServer, open: describe, press: 'Save', sees: [REFUSED, 'of the colleague'] },
    {
      name: 'an agent',
      setUp: async (namespaceId) => {
        const card = { name: 'thing', version: '1.0', url: 'http://127.0.0.1:9', protocolVersion: '0.3.0' };
        const agentCard = JSON.stringify({ ...card, preferredTransport: 'JSONRPC' });
        await data('POST', 'v3/console/ai/a2a', { namespaceId, agentCard });
        return pathOf(namespaceId, 'agents');
      },
      open: describe,
      press: 'Save',
      sees: [REFUSED, 'of the colleague'],
    },
  ],
};
