import { useEffect, useState } from 'react';
import { useTranslation } from '../../i18n';
import { clock, span } from './time';

const TICK_MILLIS = 1000;

/** Says since when data may be out of date, and counts the time that has passed. */
export function Age({ since, isNodeStart = false }: { since: number; isNodeStart?: boolean }) {
  const { t } = useTranslation();
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), TICK_MILLIS);
    return () => clearInterval(timer);
  }, []);
  const values = {
    time: clock(since),
    age: span(now - since, t),
  };
  // A screen reader would otherwise announce the surrounding alert every second.
  return (
    <span aria-live="off" data-age>
      {isNodeStart
        ? t('The node started at {time} ({age} ago). What you see may be much older.', values)
        : t('What you see may be out of date since {time} ({age} ago).', values)}
    </span>
  );
}
