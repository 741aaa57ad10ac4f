import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Link } from 'react-router';
import { listRequests, type RequestSummary } from '../../api/review';
import { useTranslation } from '../../i18n';
import { requestPath } from '../navigation/paths';
import { plain } from '../text';

const SHOWN_MAX = 5;

/** Loads the change requests that this user can approve. */
export const useWaitingReviews = () =>
  useQuery({
    queryKey: ['requests', 'to approve'],
    queryFn: () => listRequests({ status: 'OPEN' }),
    select: (all) => all.filter((one) => one.operations.includes('APPROVE') && !one.outdated),
  });

export function WaitingReviews({ requests }: { requests: RequestSummary[] }) {
  const { t } = useTranslation();
  const count = requests.length;
  if (count === 0) return null;
  return (
    <Alert
      type="info"
      className="compact"
      showIcon
      title={t('{count} change {count:request waits|requests wait} for your review', { count })}
      description={
        <>
          {requests.slice(0, SHOWN_MAX).map((one) => (
            <div key={one.id}>
              <Link to={requestPath(one)}>{plain(`#${one.id} ${one.dataIds.join(', ')}`)}</Link>
              {plain(` · ${one.namespaceId} · ${t.user(one.author)}`)}
            </div>
          ))}
          {count > SHOWN_MAX && t('and {count} more', { count: count - SHOWN_MAX })}
        </>
      }
    />
  );
}
