import { Tag } from 'antd';
import type { ListeningClient } from '../../api/types';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

interface Props {
  listeners: ListeningClient[];
  /** The number of further listeners that were not loaded. */
  omitted: number;
}

/** Names the applications of some listeners, with the number of listeners of each application. */
export function AffectedApps({ listeners, omitted }: Props) {
  const { t } = useTranslation();
  if (listeners.length + omitted === 0) return null;
  const counts = new Map<string, number>();
  for (const { app } of listeners) counts.set(app, (counts.get(app) ?? 0) + 1);
  return (
    <p className="gap-above">
      {t('Affected applications:')}{' '}
      <span className="tags">
        {[...counts].map(([app, count]) => (
          <Tag key={app} title={plain(app)}>
            {`${plain(app) || t('Unnamed application')} × ${count}`}
          </Tag>
        ))}
      </span>{' '}
      {omitted > 0 &&
        t('{count} more {count:listener is|listeners are} not included.', { count: omitted })}
    </p>
  );
}
