import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Link } from 'react-router';
import { listTroubledServices } from '../../api/services';
import type { ClusterStatus, Finding } from '../../api/types';
import { useFreshness } from '../../app/freshness';
import { useScope, useSession } from '../../app/session';
import { memberOf, useTranslation, type Language } from '../../i18n';
import { Age } from '../time/Age';
import { OpenAccess, useOpenAccess } from './OpenAccess';
import { pathIn, servicePath } from '../navigation/paths';
import { RemoveUnconfirmed } from './RemoveUnconfirmed';
import { plain } from '../text';
import { clock, withLocalTimes } from '../time/time';
import { useRecent } from '../navigation/useRecent';
import { useWaitingReviews, WaitingReviews } from './WaitingReviews';
import { WithCode } from '../WithCode';

const TROUBLED_SHOWN = 10;

/** The findings that lead to the page for a recovery, and those that lead to the login report. */
const RECOVERABLE = ['configs-held', 'accounts-missing'];
const REFUSING = ['clients-refused', 'accounts-missing'];

type Texts = Finding['zh'];

/** Returns the texts of a finding in a language. */
export function textOf(finding: Texts, language: Language) {
  const texts = { ...finding, ...(memberOf(finding, language) as Partial<Texts> | undefined) };
  const { place, summary, action, details } = texts;
  return { place, summary: withLocalTimes(summary), action, details };
}

export const keyOf = ({ name, place, summary }: Finding) => `${name} ${place} ${summary}`;

const isSevere = ({ urgent, outage }: Finding) => urgent === true || outage === true;

/** The findings of one box: a finding, its reports by other nodes, and the findings that follow from them. */
interface Group {
  cause: Finding;
  repeats: Finding[];
  consequences: Finding[];
}

/**
 * Returns whether a finding belongs in the box of a group: it has the same name, and it comes from other nodes.
 * If one node reports two findings with the same name, they are different problems and get two boxes.
 */
const isRepeat = ({ name, nodes = [] }: Finding, { cause, repeats }: Group) =>
  name === cause.name &&
  nodes.length > 0 &&
  [cause, ...repeats].every((one) => !one.nodes?.some((node) => nodes.includes(node)));

function groupsOf(findings: Finding[]) {
  const groups: Group[] = [];
  let last: Group | undefined;
  for (const finding of findings) {
    if (finding.consequence && last) {
      last.consequences.push(finding);
      continue;
    }
    last = groups.find((group) => isRepeat(finding, group));
    if (last) {
      last.repeats.push(finding);
    } else {
      last = { cause: finding, repeats: [], consequences: [] };
      groups.push(last);
    }
  }
  return groups;
}

const isAdvice = ({ cause, consequences }: Group) => [cause, ...consequences].every((one) => one.advice);

const distinct = (texts: string[]) => [...new Set(texts)];

function Lines({ texts }: { texts: string[] }) {
  return distinct(texts).map((text) => (
    <div key={text}>
      <WithCode text={text} />
    </div>
  ));
}

/** Shows what is broken and what to do. The details and the steps of a recovery are folded away. */
function FindingAlert({ group, status }: { group: Group; status: ClusterStatus }) {
  const { cause, repeats, consequences } = group;
  const { t, language } = useTranslation();
  const texts = [cause, ...repeats].map((one) => textOf(one, language));
  const { action } = textOf(cause, language);
  const details = texts.flatMap((one) => one.details);
  const places = distinct(texts.map((one) => one.place)).join(', ');
  const { isAdmin } = useSession();
  const { namespaceId } = useScope();
  const { noLeaderSince, noDatabaseSince } = useFreshness();
  const [staleSince, wasInSync] = cause.name.startsWith('database-')
    ? [noDatabaseSince, status.hasHadDatabase]
    : [noLeaderSince, status.hasHadLeader];
  return (
    <Alert
      type={isSevere(cause) ? 'error' : isAdvice(group) ? 'info' : 'warning'}
      showIcon
      className="compact"
      title={<Lines texts={texts.map((one) => one.summary)} />}
      description={
        <>
          <b>{t('What to do')}</b> <WithCode text={action} />
          <Lines texts={texts.map((one) => one.action).filter((text) => text !== action)} />
          <Lines texts={consequences.map((one) => textOf(one, language).summary)} />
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
          {isAdmin && [cause, ...consequences].some(({ name }) => RECOVERABLE.includes(name)) && (
            <div>
              <Link to={pathIn('/recovery', namespaceId)}>{t('Recover from applications')}</Link>
            </div>
          )}
          {isAdmin && [cause, ...consequences].some(({ name }) => REFUSING.includes(name)) && (
            <div>
              <Link to={`${pathIn('/access', namespaceId)}&tab=login-report`}>{t('Login report')}</Link>
            </div>
          )}
          {details.length > 0 && (
            <details>
              <summary>{t('All details')}</summary>
              <Lines texts={details} />
            </details>
          )}
          <div className="muted">
            {plain(cause.name)} · {plain(places)}
            {cause.since && ` · ${clock(new Date(cause.since).getTime())}`}
          </div>
        </>
      }
    />
  );
}

/** Risks of a cluster in which everything works. Pages show them below their numbers. */
export function Advice({ status }: { status: ClusterStatus }) {
  return (
    <div className="findings advice">
      {groupsOf(status.findings)
        .filter(isAdvice)
        .map((group) => (
          <FindingAlert key={keyOf(group.cause)} status={status} group={group} />
        ))}
      <OpenAccess type="info" />
    </div>
  );
}

/** Conditions that an operator should resolve now. */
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
      .filter((group) => !isAdvice(group))
      .map((group) => <FindingAlert key={keyOf(group.cause)} status={status} group={group} />);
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
    </div>
  );
}
