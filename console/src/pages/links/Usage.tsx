import { useMutation } from '@tanstack/react-query';
import { Alert, Button } from 'antd';
import { findClients, type LinkOptions, type LinkStatus } from '../../api/links';
import { explain } from '../../components/Failure';
import { plain } from '../../components/text';
import { Time } from '../../components/Time';
import { useTranslation } from '../../i18n';
import { NameList } from './NameList';

/** Shows who still uses the other side. */
export function Usage({ link }: { link: LinkOptions & LinkStatus }) {
  const { t } = useTranslation();
  // This is not a query, because the console repeats queries after every change and reconnect.
  const search = useMutation({ mutationFn: () => findClients(link.name), networkMode: 'always' });
  const found = search.data?.state === 'unknown' ? undefined : search.data;
  const { count } = link.servicesThere;
  const isFinished = found?.moveFinished === true && link.state === 'in-sync' && count === 0;
  const isLimited = link.namespaces.length > 0 || link.services.length > 0;
  return (
    <>
      <div className="link-part">
        <b>{t('Who still uses the other side')}</b>
        <Button size="small" loading={search.isPending} onClick={() => search.mutate()}>
          {t('Check for clients')}
        </Button>
      </div>
      <div>
        {count === 0
          ? t('No service has instances on the other side.')
          : t('{count} {count:service still has|services still have} instances on the other side.', { count })}
      </div>
      <NameList list={link.servicesThere} />
      <div aria-live="polite">
        {search.isIdle && (
          <div className="note">
            {t('The check for clients puts load on the other side, so it runs only when you ask for it.')}
          </div>
        )}
        {search.isError && <div className="problem">{explain(search.error, t)}</div>}
        {search.isSuccess && <Clients clients={found?.clientsThere} />}
      </div>
      {search.isSuccess && (
        <div className="note">
          {t('Last check for clients:')} <Time at={search.submittedAt} />
        </div>
      )}
      {isFinished && (
        <Alert
          className="gap-above"
          type="success"
          showIcon
          title={
            isLimited
              ? t('The move is finished for the selected namespaces and services')
              : t('The move is finished')
          }
          description={t('If you are moving away from the other side, you can remove the link now.')}
        />
      )}
    </>
  );
}

function Clients({ clients }: { clients: LinkStatus['clientsThere'] }) {
  const { t } = useTranslation();
  if (!clients) {
    return <div className="problem">{t('The link cannot ask the other side now. Try again in a moment.')}</div>;
  }
  const { count, checked, total, failure } = clients;
  const isComplete = checked === total && failure === '';
  return (
    <>
      {count === 0 && isComplete && <div>{t('No client listens on the other side.')}</div>}
      {count > 0 && (
        <div>
          {t('{count} {count:client still listens|clients still listen} on the other side.', { count })}
        </div>
      )}
      <NameList list={clients} />
      {!isComplete && (
        <div className="problem">
          {failure === ''
            ? t(
                'The check has covered {checked} of {total} services and configurations, so there may be more clients. Check again to see the rest.',
                { checked, total },
              )
            : t('The other side has not revealed all its clients: {reason}', {
                reason: plain(t.server(failure, clients.failureZh)),
              })}
        </div>
      )}
    </>
  );
}
