import { expect, test } from 'vitest';
import { RACES } from './races/all';
import { answer, createNamespace, data, dialog, withBrowser } from './shared';

const open = withBrowser();

const races = Object.values(RACES)
  .flat()
  .filter((one) => typeof one !== 'string');

/** The audit trail has every change of a configuration, and every change by an operator. */
const newestChanges = () => data('GET', 'v3/console/ops/audit', { pageSize: '3' });

test.for(races.map((race, index) => ({ ...race, index })))('two windows: $name', async (race) => {
  const namespaceId = `race-${100 + race.index}`;
  await createNamespace(namespaceId);
  const path = await race.setUp(namespaceId);
  const [user, colleague] = [await open(path), await open(path)];
  await race.open(user, 'user', namespaceId);
  await race.open(colleague, 'colleague', namespaceId);
  await Promise.all([user, colleague].map((page) => dialog(page).waitFor()));

  if (race.interfere) {
    await race.interfere(namespaceId);
  } else {
    await answer(colleague, race.press);
    await colleague.locator('.ant-message-success').waitFor();
  }
  const before = await newestChanges();
  await answer(user, race.press);

  for (const text of race.sees) await user.getByText(text).filter({ visible: true }).first().waitFor();
  if (!race.isRepeatable) expect(await newestChanges()).toEqual(before);
  await race.then?.(user, namespaceId);
});
