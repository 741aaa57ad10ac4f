import antd from 'antd/locale/en_US';
import { createContext, useContext } from 'react';
import translations, { type Catalogue } from 'virtual:catalogues';
import type { Text } from './texts';

/** A text of the console: its English form is its key. Each has a translation, or `tsc` fails. */
export type { Text };

/** The ISO 639 code of a language. */
export type Language = string;

export type Values = Record<string, string | number>;

export interface Translate {
  (text: Text, values?: Values): string;
  language: Language;
  /** Returns the message of a coded error in the user's language. */
  error: (coded: { en: string }) => string;
  /**
   * Returns a text of a response in the user's language. A node sends the translations of a field
   * such as `reason` beside it, as in `reasonZh`.
   */
  field: <K extends string>(response: { [name in K]?: string | null | undefined }, name: K) => string;
  /** Shows English readers the message of a library or of the server, and others a translation. */
  instead: (english: string, text: Text, values?: Values) => string;
  /** Returns a user name. Only the names that Pharos itself gives are translated. */
  user: (name: string) => string;
}

const ENGLISH: Catalogue = { language: 'en', locale: 'en', name: 'English', texts: {}, editor: {}, antd };

const CATALOGUES = [ENGLISH, ...translations];

/** Returns the catalogue of a language, or the English catalogue if the language has none. */
export const catalogueOf = (language: Language): Catalogue =>
  CATALOGUES.find((one) => one.language === language) ?? ENGLISH;

/** Returns the catalogue to which the language button switches. */
export const catalogueAfter = (language: Language): Catalogue =>
  CATALOGUES[CATALOGUES.indexOf(catalogueOf(language)) + 1] ?? ENGLISH;

/** Returns the member of a response that is named after a language, such as the `zh` of an error. */
export const memberOf = (response: object | undefined, name: string): unknown =>
  (response as Record<string, unknown> | undefined)?.[name];

/** Replaces `{name}` by a value, and `{name:one|many}` by the word that fits the number. */
export const fill = (text: string, values: Values = {}): string =>
  text.replace(/\{(\w+)(?::([^|}]*)\|([^}]*))?\}/g, (whole, name: string, one?: string, many?: string) => {
    const value = String(values[name] ?? whole);
    return (value === '1' ? one : many) ?? value;
  });

/** Returns the function that gives texts in a language. */
export function translator(language: Language): Translate {
  const { texts } = catalogueOf(language);
  const suffix = language.replace(/^./, (letter) => letter.toUpperCase());
  const t = (text: Text, values?: Values) => fill(texts[text] ?? text, values);
  const field: Translate['field'] = (response, name) =>
    (memberOf(response, name + suffix) as string | null | undefined) ?? response[name] ?? '';
  const error: Translate['error'] = (coded) => (memberOf(coded, language) as string | undefined) ?? coded.en;
  const instead: Translate['instead'] = (english, text, values) => (language === 'en' ? english : t(text, values));
  const user = (name: string) => {
    if (name === '(operator)' || name === '(server)' || name === '(database)') return t(name);
    return name.replace(/^link (\S+)$/, (_, link: string) => t('link {name}', { name: link }));
  };
  return Object.assign(t, { language, error, field, instead, user });
}

export const LanguageContext = createContext<{ language: Language; t: Translate }>({
  language: 'en',
  t: translator('en'),
});

export const useTranslation = () => useContext(LanguageContext);
