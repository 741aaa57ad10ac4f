import { Alert } from 'antd';
import type { MissingRight } from '../../api/access';
import { plain, withPort } from '../../components/text';
import { clock } from '../../components/time/time';
import { useTranslation } from '../../i18n';

/** Names the clients whose requests for a service were refused. */
export function RefusedClients({ refusals }: { refusals: MissingRight[] }) {
  const { t } = useTranslation();
  if (refusals.length === 0) return null;
  return (
    <Alert
      className="gap-below"
      type="warning"
      showIcon
      title={t('Requests for this service were refused because a login or a permission is missing.')}
      description={refusals.map((one) => (
        <div key={JSON.stringify(one)}>
          {t(
            one.action === 'r'
              ? 'Refused reads from {client}: {count} in total, the last at {time} ({reason})'
              : 'Refused registrations or heartbeats from {client}: {count} in total, the last at {time} ({reason})',
            {
              client: one.app ? `${plain(one.app)} (${withPort(one)})` : withPort(one),
              count: one.refused,
              time: clock(one.lastAt),
              reason: one.user
                ? t('the user {name} lacks the permission', { name: plain(one.user) })
                : plain(t.field(one, 'failure')),
            },
          )}
        </div>
      ))}
    />
  );
}
