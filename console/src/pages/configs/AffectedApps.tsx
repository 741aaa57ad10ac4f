import { useQuery } from '@tanstack/react-query';
import { Tag } from 'antd';
import { listGrayReleases, listListeningClients } from '../../api/configs';
import type { ConfigKey, ListeningClient } from '../../api/types';
import { SilentNodes } from '../../components/status/SilentNodes';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { isOnGray } from './grayClients';
import { nameOf } from './listenerName';

export const LISTENERS_MAX = 500;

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
  for (const app of listeners.map(nameOf)) counts.set(app, (counts.get(app) ?? 0) + 1);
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
      {omitted > 0 && t('{count} more {count:listener is|listeners are} not included.', { count: omitted })}
    </p>
  );
}

interface ChangeProps {
  place: ConfigKey;
  /** Whether the change also ends the gray releases, and so reaches their clients too. */
  endsGrays?: boolean;
}

/** Names the applications that get a change of the content for all clients. */
export function AppsAffectedByChange({ place, endsGrays = false }: ChangeProps) {
  const { data } = useQuery({
    queryKey: ['configs', 'listeners', place, 'with-grays'],
    queryFn: () => Promise.all([listListeningClients(place, 1, LISTENERS_MAX), listGrayReleases(place)]),
    gcTime: 0,
  });
  if (!data) return null;
  const [{ pageItems, totalCount, silentNodes }, grays] = data;
  return (
    <>
      <AffectedApps
        listeners={pageItems.filter((one) => endsGrays || !isOnGray(one, grays))}
        omitted={totalCount - pageItems.length}
      />
      <SilentNodes nodes={silentNodes} />
    </>
  );
}
