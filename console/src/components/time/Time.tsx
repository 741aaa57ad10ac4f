import { useTranslation } from '../../i18n';
import { ago, clock } from './time';
import { useNow } from './useNow';

/** A moment: how long ago, and the exact time on demand. */
export function Time({ at }: { at: number }) {
  const { language, t } = useTranslation();
  const now = useNow();
  if (at <= 0) return <span className="muted">–</span>;
  return (
    <time dateTime={new Date(at).toISOString()} title={clock(at)}>
      {ago(at, now, language, t)}
    </time>
  );
}
