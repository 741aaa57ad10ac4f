import { Button, Result } from 'antd';
import type { ReactNode } from 'react';
import { ApiError, SilenceError } from '../../api/http';
import { useTranslation, type Text, type Translate } from '../../i18n';
import { plain } from '../text';

/** The errors that a node sends in English only, by their HTTP status and their Nacos code. */
const UNTRANSLATED: Record<string, Text> = {
  '200 401': 'the current password is wrong',
  '200 22001': 'the namespace does not exist',
  '400 22002': 'the namespace exists already',
  '200 100005': 'the file has no configurations',
  '500 30000': 'the server failed; its log says why',
};

function translate({ status, code, message, coded }: ApiError, t: Translate): string {
  if (coded) return t.language === 'en' ? message : t.error(coded);
  const known = UNTRANSLATED[`${status} ${code}`];
  return known ? t.instead(message, known) : message;
}

/** Returns what went wrong, in the words of the server where it gave some. */
export function explain(error: unknown, t: Translate): string {
  if (error instanceof SilenceError) {
    return t('The server has not answered in {seconds} s. A change may have been made all the same.', {
      seconds: error.seconds,
    });
  }
  if (error instanceof ApiError) {
    if (error.isUnreachable) return t('The server does not answer. Check that the node runs.');
    const translated = translate(error, t);
    if (translated !== error.message) return plain(translated);
    if (error.message !== '') return t('Refused: {reason}', { reason: plain(error.message) });
    return t('The server answered with status {status}.', { status: error.status });
  }
  return error instanceof Error ? plain(error.message) : String(error);
}

/** Stands where something could not be loaded. */
export function Failure({ error, retry }: { error: unknown; retry: () => void }) {
  const { t } = useTranslation();
  const again = <Button onClick={retry}>{t('Try again')}</Button>;
  if (error instanceof ApiError && error.isDenied) return <Denied extra={again} />;
  return <Result status="warning" title={t('This could not be loaded')} subTitle={explain(error, t)} extra={again} />;
}

/** Stands where the user has no right to look. */
export function Denied({ extra }: { extra?: ReactNode }) {
  const { t } = useTranslation();
  return (
    <Result
      status="info"
      title={t('You may not see this')}
      subTitle={t('Ask an administrator for a role that may read it.')}
      extra={extra}
    />
  );
}
