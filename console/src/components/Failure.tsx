import { Button, Result } from 'antd';
import type { ReactNode } from 'react';
import { ApiError, SilenceError } from '../api/http';
import { useTranslation, type Translate } from '../i18n';
import { plain } from './text';

/** Returns what went wrong, in the words of the server where it gave some. */
export function explain(error: unknown, t: Translate): string {
  if (error instanceof SilenceError) {
    return t(
      'The server has not answered in {seconds} s. A change may have been made all the same.',
      {
        seconds: error.seconds,
      },
    );
  }
  if (error instanceof ApiError) {
    if (error.isUnreachable) return t('The server does not answer. Check that the node runs.');
    const translated = t.server(error.message, error.coded?.zh);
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
  return (
    <Result
      status="warning"
      title={t('This could not be loaded')}
      subTitle={explain(error, t)}
      extra={again}
    />
  );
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
