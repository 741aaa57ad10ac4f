import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Link } from 'react-router';
import { listRequests } from '../../api/review';
import type { ConfigKey } from '../../api/types';
import { requestPath } from '../../components/navigation/paths';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { StatusTag } from '../requests/StatusTag';
import { requestsOf } from './requestsOf';
import './pendingRequests.css';

interface Props {
  place: ConfigKey;
  /** Whether the user is about to replace the version on which the requests are based. */
  isReplacing?: boolean;
}

/** Names the pending change requests of a configuration. */
export function PendingRequests({ place, isReplacing = false }: Props) {
  const { t } = useTranslation();
  const { namespaceId } = place;
  const { data = [] } = useQuery({
    queryKey: ['requests', 'pending-for', place],
    queryFn: async ({ client }) => requestsOf(client, place, await listRequests({ namespaceId, pending: true })),
  });
  const count = data.length;
  if (count === 0) return null;
  return (
    <Alert
      type={isReplacing ? 'warning' : 'info'}
      showIcon
      className="gap-below pending-requests"
      title={
        <>
          {t('This configuration has {count} pending change {count:request|requests}.', { count })}{' '}
          {isReplacing &&
            t('If you publish now, the {count:request|requests} must be brought up to date.', {
              count,
            })}
          <ul>
            {data.map(({ request }) => (
              <li key={request.id}>
                <Link to={requestPath(request)}>{t('Request #{id}', { id: request.id })}</Link>{' '}
                <StatusTag request={request} />{' '}
                {plain([t.user(request.author), request.note].filter(Boolean).join(' · '))}
              </li>
            ))}
          </ul>
        </>
      }
    />
  );
}
