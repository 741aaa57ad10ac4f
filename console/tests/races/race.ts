import type { Locator, Page } from 'playwright-core';
import { button, dialog } from '../shared';

/** Two users open one dialog. The colleague saves first, and then the user presses the same button. */
export interface Race {
  name: string;
  /** Prepares a namespace, and returns the path of the page. */
  setUp: (namespaceId: string) => Promise<string>;
  /** Opens the dialog and fills it in. `who` is `user` or `colleague`. */
  open: (page: Page, who: string, namespaceId: string) => Promise<unknown>;
  press: string;
  /** Replaces the colleague's click, if another change matters more. */
  interfere?: (namespaceId: string) => Promise<unknown>;
  /** The texts that the user must see after the click. */
  sees: (string | RegExp)[];
  /** Whether the second click may write, because it replaces nothing that its user has seen. */
  isRepeatable?: boolean;
  /** Goes on in the user's window. */
  then?: (page: Page, namespaceId: string) => Promise<unknown>;
}

/** The races of each source file, or the reason why a dialog needs no race. */
export type Races = Record<string, (Race | string)[]>;

export const REFUSED = 'Nothing was saved';

export const NO_WRITE = 'It writes nothing.';

export const FRAME = 'It is a frame. Each of its uses has a race.';

export const click = (name: string) => (page: Page) => button(page, name).first().click();

export const field = (page: Page, label: string): Locator => dialog(page).getByLabel(label, { exact: true });

export const inRow = (page: Page, text: string, name: string): Promise<void> =>
  page.getByRole('row').filter({ hasText: text }).getByRole('button', { name }).first().click();

export async function choose(page: Page, label: string, option: string): Promise<void> {
  await page.getByLabel(label, { exact: true }).click();
  await page.getByTitle(option, { exact: true }).last().click();
}

export async function addMetadata(page: Page, key: string): Promise<void> {
  await dialog(page).getByRole('button', { name: 'Add an entry' }).click();
  await field(page, 'Key').last().fill(key);
  await field(page, 'Value').last().fill('1');
}
