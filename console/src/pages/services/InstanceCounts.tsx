import type { ServiceSummary } from '../../api/types';
import { useFreshness } from '../../app/freshness';
import { useTranslation } from '../../i18n';

/** Shows how many instances of a service are usable, why the others are not, and how many are unconfirmed. */
export function InstanceCounts({ service }: { service: ServiceSummary }) {
  const { t } = useTranslation();
  const { callableCount: callable, instanceCount: all, disabledCount, unhealthyCount } = service;
  const hasUnconfirmed = service.unconfirmedCount > 0;
  const state = callable === all && !hasUnconfirmed ? 'good' : callable === 0 ? 'bad' : 'partly';
  const isFrozen = useFreshness().noLeaderSince !== undefined && service.persistentCount > 0;
  const reasons = [
    isFrozen && t('last known health'),
    disabledCount > 0 && t('{count} switched off', { count: disabledCount }),
    unhealthyCount > 0 && t('{count} unhealthy', { count: unhealthyCount }),
    hasUnconfirmed && t('{count} unconfirmed', { count: service.unconfirmedCount }),
  ].filter((one) => one !== false);
  return (
    <>
      <span className={`health ${all === 0 ? 'none' : isFrozen ? 'frozen' : state}`}>
        <meter min={0} max={Math.max(all, 1)} value={callable} />
        <b>{callable.toLocaleString()}</b> / {all.toLocaleString()}
      </span>{' '}
      {reasons.length > 0 && <span className="muted">({reasons.join(', ')})</span>}
    </>
  );
}
