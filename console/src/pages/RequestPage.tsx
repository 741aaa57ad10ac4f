import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Spin } from 'antd';
import { useState } from 'react';
import { Link, Navigate } from 'react-router';
import { readRequest, type ChangeRequest } from '../api/review';
import { useScope, useSession } from '../app/session';
import { Failure } from '../components/status/Failure';
import { Heading } from '../components/navigation/Heading';
import { InNamespace } from '../components/NamespaceTag';
import { requestPath } from '../components/navigation/paths';
import { plain } from '../components/text';
import { Time } from '../components/time/Time';
import { useUrlState } from '../components/navigation/useUrlState';
import { useTranslation } from '../i18n';
import { Changes } from './requests/Changes';
import { CommentBox } from './requests/CommentBox';
import { NextStep } from './requests/NextStep';
import { RequestActions } from './requests/RequestActions';
import { RequestDelivery } from './requests/RequestDelivery';
import { StatusTag } from './requests/StatusTag';
import { hasLongNote, plainLines, titleOf } from './requests/texts';
import { Timeline } from './requests/Timeline';

const INITIAL = { id: 0 };

export default function RequestPage() {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const [{ id }] = useUrlState(INITIAL);
  const { data, error, refetch } = useQuery({
    queryKey: ['requests', 'one', id],
    queryFn: () => readRequest(id),
    // Outdated changes and the gray release follow the configurations.
    meta: { alsoFollows: 'configs' },
  });

  if (!data) {
    if (!error) return <Spin className="page-spin" delay={250} />;
    return (
      <>
        <Heading title={`${t('Change request')} #${id}`} back="/requests" />
        <Failure error={error} retry={() => void refetch()} />
      </>
    );
  }
  // The header must show the namespace that the buttons change.
  if (data.namespaceId !== namespaceId) return <Navigate to={requestPath(data)} replace />;
  return <Request key={id} request={data} />;
}

function Request({ request }: { request: ChangeRequest }) {
  const { t } = useTranslation();
  const { username } = useSession();
  const { id, namespaceId, author, revision, reverts } = request;
  const [seenRevision, setSeenRevision] = useState(revision);
  return (
    <div className="request">
      <Heading
        title={<InNamespace>{titleOf(request, t)}</InNamespace>}
        back="/requests"
        note={
          <>
            <StatusTag request={request} /> {author !== '' && `${plain(t.user(author))} · `}
            <Time at={request.createTime} /> · {t('Revision {revision}', { revision })}
            {reverts !== undefined && (
              <>
                {' · '}
                <Link to={requestPath({ namespaceId, id: reverts })}>{t('Undoes request #{id}', { id: reverts })}</Link>
              </>
            )}
          </>
        }
      >
        <RequestActions request={request} />
      </Heading>
      {hasLongNote(request) && <p className="lines">{plainLines(request.note)}</p>}
      {revision !== seenRevision && author !== username && (
        <Alert
          type="warning"
          showIcon
          className="gap-below"
          title={t('The author has revised the request while you had it open. Read it again.')}
          action={
            <Button size="small" onClick={() => setSeenRevision(revision)}>
              {t('Close')}
            </Button>
          }
        />
      )}
      <NextStep request={request} />
      <RequestDelivery request={request} />
      <Changes request={request} />
      <h2>{t('Timeline')}</h2>
      <section className="card discussion">
        <Timeline request={request} />
        {request.operations.includes('COMMENT') && <CommentBox id={id} place="" />}
      </section>
    </div>
  );
}
