import { Tag } from 'antd';
import { Link } from 'react-router';
import { requestPath } from '../../components/navigation/paths';
import { plain } from '../../components/text';
import { clock } from '../../components/time/time';
import { useTranslation } from '../../i18n';
import type { ConfigRequest } from './requestsOf';
import { approverOf, type Story } from './stories';

/** Shows the change request of a version, and whether the version restores an earlier content. */
export function VersionStory({ story }: { story: Story | undefined }) {
  const { t } = useTranslation();
  if (!story) return null;
  const { requests, isUnique, restored } = story;
  return (
    <>
      {requests.map((one) => (
        <MatchedRequest key={one.request.id} match={one} isUnique={isUnique} />
      ))}
      {restored && (
        <div className="muted">
          {restored.at === 0
            ? t('Restores an earlier content')
            : t('Restores the content of {time}', { time: clock(restored.at) })}
        </div>
      )}
    </>
  );
}

function MatchedRequest({ match, isUnique }: { match: ConfigRequest; isUnique: boolean }) {
  const { t } = useTranslation();
  const { id, note, reverts, status } = match.request;
  const approver = approverOf(match);
  return (
    <div>
      <div className="tags">
        <Link to={requestPath(match.request)} onClick={(event) => event.stopPropagation()}>
          {t(isUnique ? 'Request #{id}' : 'Possibly request #{id}', { id })}
        </Link>
        {isUnique && (
          <>
            {approver !== undefined && <Tag>{t('Approved by {user}', { user: plain(t.user(approver)) })}</Tag>}
            {reverts !== undefined && <Tag color="purple">{t('Rollback of #{id}', { id: reverts })}</Tag>}
            {status === 'ROLLED_BACK' && <Tag color="purple">{t('Rolled back')}</Tag>}
          </>
        )}
      </div>
      {isUnique && reverts === undefined && <div className="breaking">{plain(note)}</div>}
    </div>
  );
}
