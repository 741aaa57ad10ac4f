import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Link } from 'react-router';
import { listTroubledServices } from '../api/services';
import type { ClusterStatus, Finding } from '../api/types';
import { useFreshness } from '../app/freshness';
import { useScope, useSession } from '../app/session';
import { memberOf, useTranslation, type Language } from '../i18n';
import { Age } from './Age';
import { OpenAccess, useOpenAccess } from './OpenAccess';
import { pathIn, servicePath } from './paths';
import { RemoveUnconfirmed } from './RemoveUnconfirmed';
import { plain } from './text';
import { clock, withLocalTimes } from './time';
import { useRecent } from './useRecent';
import { useWaitingReviews, WaitingReviews } from './WaitingReviews';
import { WithCode } from './WithCode';

const TROUBLED_SHOWN = 10;

type Texts = Finding['zh'];
type OlderTexts = Pick<Texts, 'place' | 'cause' | 'remedy'> & Partial<Texts>;

/** Returns the texts of a finding in a language. Behind a proxy, an older node may omit some texts. */
export function textOf(finding: OlderTexts, language: Language) {
  const texts = { ...finding, ...(memberOf(finding, language) as Partial<Texts> | undefined) };
  const { place, cause, remedy, summary = cause, action = remedy, details = [] } = texts;
  return { place, summary: withLocalTimes(summary), action, details };
}

export const keyOf = ({ name, place, summary }: Finding) => `${name} ${place} ${summary}`;

const isSevere = ({ urgent, outage }: Finding) => urgent === true || outage === true;

/** A finding, and the findings that follow from it. */
interface Group {
  cause: Finding;
  consequences: Finding[];
}

function groupsOf(findings: Finding[]) {
  const groups: Group[] = [];
  for (const finding of findings) {
    const group = finding.consequence ? groups.at(-1) : undefined;
    if (group) group.consequences.push(finding);
    else groups.push({ cause: finding, consequences: [] });
  }
  return groups;
}

/** Shows what is broken and what to do. The details and the steps of a recovery are folded away. */
function FindingAlert({ cause, consequences, status }: Group & { status: ClusterStatus }) {
  const { t, language } = useTranslation();
  const { place, summary, action, details } = textOf(cause, language);
  const { isAdmin } = useSession();
  const { namespaceId } = useScope();
  const { noLeaderSince, noDatabaseSince } = useFreshness();
  const [staleSince, wasInSync] = cause.name.startsWith('database-')
    ? [noDatabaseSince, status.hasHadDatabase]
    : [noLeaderSince, status.hasHadLeader];
  return (
    <Alert
      type={isSevere(cause) ? 'error' : 'warning'}
      showIcon
      className="compact"
      title={<WithCode text={summary} />}
      description={
        <>
          <b>{t('What to do')}</b> <WithCode text={action} />
          {consequences.map((one) => (
            <div key={keyOf(one)}>
              <WithCode text={textOf(one, language).summary} />
            </div>
          ))}
          {cause.refusesWrites && staleSince !== undefined && (
            <div>
              <Age since={staleSince} isNodeStart={wasInSync === false} />
            </div>
          )}
          {[cause, ...consequences].some(({ name }) => name === 'instances-unconfirmed') && (
            <div>
              <RemoveUnconfirmed />
            </div>
          )}
          {isAdmin && [cause, ...consequences].some(({ name }) => name === 'configs-held') && (
            <div>
              <Link to={pathIn('/recovery', namespaceId)}>{t('Recover from applications')}</Link>
            </div>
          )}
          {details.length > 0 && (
            <details>
              <summary>{t('All details')}</summary>
              {details.map((text) => (
                <div key={text}>
                  <WithCode text={text} />
                </div>
              ))}
            </details>
          )}
          <div className="muted">
            {plain(cause.name)} · {plain(place)}
            {cause.since && ` · ${clock(new Date(cause.since).getTime())}`}
          </div>
        </>
      }
    />
  );
}

/** Conditions that an operator should resolve. */
export function Findings({ status, withReviews }: { status: ClusterStatus; withReviews?: true }) {
  const { t } = useTranslation();
  const { findings } = status;
  const troubled = useQuery({
    queryKey: ['services', 'troubled'],
    queryFn: () => listTroubledServices(TROUBLED_SHOWN),
  });
  const listed = troubled.data?.pageItems ?? [];
  const more = (troubled.data?.totalCount ?? 0) - listed.length;
  // Adds the services whose last instance is gone, because the list above omits empty services.
  const recent = useRecent();
  const emptied = (recent.data?.losses ?? [])
    .filter((one) => one.now === 0 && !listed.map(servicePath).includes(servicePath(one)))
    .map((one) => ({ ...one, callableCount: 0, unhealthyCount: 0 }));
  const services = [...emptied, ...listed];
  const isOpen = useOpenAccess();
  const isOffline = useFreshness().offlineSince !== undefined;
  const reviews = useWaitingReviews();
  const waiting = withReviews ? (reviews.data ?? []) : [];
  if (!isOpen && waiting.length + findings.length + services.length + status.refusals.length === 0) {
    return (
      troubled.isSuccess &&
      !reviews.isPending &&
      !recent.isPending &&
      !isOffline && <Alert type="success" showIcon title={t('Nothing needs your attention.')} />
    );
  }
  const alertsOf = (severe: boolean) =>
    groupsOf(findings)
      .filter(({ cause }) => isSevere(cause) === severe)
      .map((group) => <FindingAlert key={keyOf(group.cause)} status={status} {...group} />);
  return (
    <div className="findings">
      {alertsOf(true)}
      {services.map((one) => (
        <Alert
          key={servicePath(one)}
          type="warning"
          showIcon
          title={
            <>
              <Link to={servicePath(one)}>{plain(`${one.serviceName} · ${one.namespaceId}`)}</Link>{' '}
              {one.callableCount === 0
                ? t('has no usable instance.')
                : t('has {count} unhealthy {count:instance|instances}.', {
                    count: one.unhealthyCount,
                  })}
            </>
          }
        />
      ))}
      {more > 0 && <span className="muted">{t('and {count} more', { count: more })}</span>}
      {alertsOf(false)}
      <WaitingReviews requests={waiting} />
      <OpenAccess />
    </div>
  );
}
