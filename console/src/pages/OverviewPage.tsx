import { useQuery } from '@tanstack/react-query';
import { Skeleton } from 'antd';
import { lazy, Suspense } from 'react';
import { Link } from 'react-router';
import { readCluster } from '../api/cluster';
import { readOverview } from '../api/overview';
import { useScope, useSession } from '../app/session';
import { Failure } from '../components/status/Failure';
import { Advice, Findings } from '../components/status/Findings';
import { Heading } from '../components/navigation/Heading';
import { InNamespace } from '../components/NamespaceTag';
import { pathIn } from '../components/navigation/paths';
import { RoleTag } from '../components/status/RoleTag';
import { plain, withPort } from '../components/text';
import { useTranslation } from '../i18n';
import './overview/overview.css';
import { Panel } from './overview/Panel';
import { Losses, RecentChanges } from './overview/Recent';
import { FirstInstance } from './services/FirstInstance';

const Trends = lazy(() => import('./overview/Trends'));

const POLL_MILLIS = 3_000;

export default function OverviewPage() {
  const { t } = useTranslation();
  const { isAdmin } = useSession();
  const { namespaceId } = useScope();
  const overview = useQuery({
    queryKey: ['overview', namespaceId],
    queryFn: () => readOverview(namespaceId),
    refetchInterval: POLL_MILLIS,
  });
  const cluster = useQuery({ queryKey: ['cluster'], queryFn: readCluster });
  if (overview.isError && !overview.data) {
    return <Failure error={overview.error} retry={() => void overview.refetch()} />;
  }
  const now = overview.data;
  if (!now) return <Skeleton active />;
  const { slow, inNamespace: here } = now;

  return (
    <>
      <Heading title={<InNamespace>{t('Overview')}</InNamespace>} />
      <div className="overview-findings">{cluster.data && <Findings status={cluster.data} withReviews />}</div>
      <Losses />
      <div className="figures">
        <Figure to="/services" name={t('Services')} value={here.services} all={now.services} />
        <Figure to="/services" name={t('Instances')} value={here.instances} all={now.instances} />
        <Figure to="/configs" name={t('Configurations')} value={here.configs} all={now.configs} />
        <Figure
          to={isAdmin ? '/clients' : '/overview'}
          name={t('Connected clients')}
          value={now.clients}
          note={t('All namespaces together')}
        />
      </div>
      {cluster.data && <Advice status={cluster.data} />}
      {now.services === 0 && now.configs === 0 && (
        <section className="card welcome">
          <FirstInstance />
        </section>
      )}
      <div className="halves">
        <RecentChanges />
        <Panel title={t('Nodes')} link="/cluster">
          <ul className="nodes">
            {cluster.data?.nodes.map((node) => (
              <li key={node.address}>
                <span className="address">{plain(node.address)}</span>
                <RoleTag node={node} />
                <span className="muted">{isAdmin && node.term !== null && t('term {term}', { term: node.term })}</span>
              </li>
            ))}
          </ul>
        </Panel>
      </div>
      {slow.length > 0 && (
        <Panel title={t('Slow subscribers')}>
          <ul className="nodes">
            {slow.map((one) => (
              <li key={`${one.ip}:${one.port} ${one.agent}`}>
                <span className="address">{withPort(one)}</span>
                <span>{plain(one.app)}</span>
                <span className="muted">{plain(one.agent)}</span>
              </li>
            ))}
          </ul>
        </Panel>
      )}
      <Suspense>
        <Trends />
      </Suspense>
    </>
  );
}

interface FigureProps {
  to: string;
  name: string;
  /** The number on the page that the figure leads to. */
  value: number;
  /** The number in all namespaces that the user may read. */
  all?: number;
  note?: string;
}

function Figure({ to, name, value, all = value, note }: FigureProps) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  return (
    <Link to={pathIn(to, namespaceId)} className="figure">
      <span>{name}</span>
      <b>{value.toLocaleString()}</b>
      <small>
        {all === value ? note : t('{count} in all namespaces that you may read', { count: all.toLocaleString() })}
      </small>
    </Link>
  );
}
