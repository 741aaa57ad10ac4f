import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Link } from 'react-router';
import { listTroubledServices } from '../api/services';
import type { ClusterStatus, Finding } from '../api/types';
import { useFreshness } from '../app/freshness';
import { useTranslation, type Language } from '../i18n';
import { OpenAccess, useOpenAccess } from './OpenAccess';
import { servicePath } from './paths';
import { plain } from './text';
import { clock } from './time';
import { useRecent } from './useRecent';
import { useWaitingReviews, WaitingReviews } from './WaitingReviews';
import { WithCode } from './WithCode';

const TROUBLED_SHOWN = 10;

type Texts = Finding['zh'];

/** Returns place, cause and remedy in a language. A text that an older node omits stays English. */
export function textOf(finding: Texts & { zh?: Partial<Texts> }, language: Language): Texts {
  const { place, cause, remedy } = (language === 'zh' ? finding.zh : undefined) ?? {};
  return {
    place: place ?? finding.place,
    cause: cause ?? finding.cause,
    remedy: remedy ?? finding.remedy,
  };
}

const isSevere = ({ urgent, outage }: Finding) => urgent === true || outage === true;

/** Puts a single unreachable node after the findings that stop writes. */
const byUrgency = (a: Finding, b: Finding) =>
  Number(a.name.startsWith('entry-')) - Number(b.name.startsWith('entry-'));

/** Conditions that an operator should resolve. */
export function Findings({ status }: { status: ClusterStatus }) {
  const { t, language } = useTranslation();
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
  const waiting = reviews.data ?? [];
  if (!isOpen && waiting.length + findings.length + services.length + status.refusals.length === 0) {
    return (
      troubled.isSuccess &&
      !reviews.isPending &&
      !recent.isPending &&
      !isOffline && (
        <Alert type="success" showIcon title={t('Nothing needs your attention.')} />
      )
    );
  }
  const alertOf = (finding: Finding) => (
    <Alert
      key={`${finding.name} ${finding.place}`}
      type={isSevere(finding) ? 'error' : 'warning'}
      showIcon
      className="compact"
      title={<WithCode text={textOf(finding, language).cause} />}
      description={
        <>
          <b>{t('What to do')}</b> <WithCode text={textOf(finding, language).remedy} />
          <div className="muted">
            {plain(finding.name)} · {plain(textOf(finding, language).place)}
            {finding.since && ` · ${clock(new Date(finding.since).getTime())}`}
          </div>
        </>
      }
    />
  );
  return (
    <div className="findings">
      {status.refusals.length > 0 && (
        <Alert
          type="error"
          showIcon
          title={t('Some changes are refused now; the banner above says why.')}
        />
      )}
      {findings.filter(isSevere).sort(byUrgency).map(alertOf)}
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
      {findings.filter((one) => !isSevere(one)).map(alertOf)}
      <WaitingReviews requests={waiting} />
      <OpenAccess />
    </div>
  );
}
