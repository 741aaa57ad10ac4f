import { createContext, useContext } from 'react';
import { zh } from './zh';
import { reasonInChinese, serverInChinese, userInChinese } from './zhServer';

export type Language = 'en' | 'zh';

/** A text of the console: its English form is its key. Each has a translation, or `tsc` fails. */
export type Text = keyof typeof zh;

export interface Translate {
  (text: Text, values?: Record<string, string | number>): string;
  /**
   * Returns a text of the server in the user's language. If the server has sent no Chinese text, a
   * known sentence is translated here.
   */
  server: (english: string, chinese?: string) => string;
  /** Returns the stored reason of a failure. In Chinese, an unknown reason is quoted. */
  reason: (english: string) => string;
  /** Returns a user name. Only the names that Pharos itself gives are translated. */
  user: (name: string) => string;
}

const translations: Record<Language, Partial<Record<Text, string>>> = { en: {}, zh };

/**
 * Returns the function that gives texts in a language, with `{name}` replaced by values, and
 * `{name:one|many}` by the word that fits the number.
 */
export function translator(language: Language): Translate {
  const translate = (text: Text, values: Record<string, string | number> = {}) =>
    (translations[language][text] ?? text).replace(
      /\{(\w+)(?::([^|}]*)\|([^}]*))?\}/g,
      (whole, name: string, one?: string, many?: string) => {
        const value = String(values[name] ?? whole);
        return (value === '1' ? one : many) ?? value;
      },
    );
  const server = (english: string, chinese?: string) =>
    language === 'zh' ? (chinese ?? serverInChinese(english)) : english;
  const reason = (english: string) => (language === 'zh' ? reasonInChinese(english) : english);
  const user = (name: string) => (language === 'zh' ? userInChinese(name) : name);
  return Object.assign(translate, { server, reason, user });
}

export const LanguageContext = createContext<{ language: Language; t: Translate }>({
  language: 'en',
  t: translator('en'),
});

export const useTranslation = () => useContext(LanguageContext);
