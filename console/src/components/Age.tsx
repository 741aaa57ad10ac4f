import { useEffect, useState } from 'react';
import { useTranslation } from '../i18n';
import { clock, span } from './time';

const TICK_MILLIS = 1000;

const UNITS: Record<string, string> = { d: '天', h: '小时', min: '分', s: '秒' };

const inChinese = (text: string) => text.replace(/[a-z]+/g, (unit) => UNITS[unit] ?? unit);

/** Says since when data may be out of date, and counts the time that has passed. */
export function Age({ since }: { since: number }) {
  const { t, language } = useTranslation();
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), TICK_MILLIS);
    return () => clearInterval(timer);
  }, []);
  // A screen reader would otherwise announce the surrounding alert every second.
  return (
    <span aria-live="off" data-age>
      {t('What you see may be out of date since {time} ({age} ago).', {
        time: clock(since),
        age: language === 'zh' ? inChinese(span(now - since)) : span(now - since),
      })}
    </span>
  );
}
