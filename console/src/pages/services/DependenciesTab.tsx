import { useQuery } from '@tanstack/react-query';
import { Button, Skeleton } from 'antd';
import { useState } from 'react';
import { Link } from 'react-router';
import { readDependencies } from '../../api/dependencies';
import type { ServiceKey } from '../../api/types';
import { Failure } from '../../components/status/Failure';
import { servicePath } from '../../components/navigation/paths';
import { SilentNodes } from '../../components/status/SilentNodes';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import './dependencies.css';
import { calleesOf, callersOf, type Neighbour } from './neighbours';

/** The node sends no event when a client subscribes. */
const POLL_MILLIS = 15_000;
const FIRST_SHOWN = 8;

/** A map of the applications that call a service, and of the services that it calls. */
export function DependenciesTab({ place }: { place: ServiceKey }) {
  const { t } = useTranslation();
  const { data, error, refetch } = useQuery({
    queryKey: ['dependencies', place],
    queryFn: () => readDependencies(place),
    refetchInterval: POLL_MILLIS,
  });
  if (!data) return error ? <Failure error={error} retry={() => void refetch()} /> : <Skeleton />;
  return (
    <>
      <SilentNodes nodes={data.silentNodes} />
      <div className="card dependencies">
        <Side kind="callers" title={t('Called by')} neighbours={callersOf(data)} />
        <b className="centre">{plain(place.serviceName)}</b>
        <Side kind="callees" title={t('Calls')} neighbours={calleesOf(data)} />
      </div>
      <p className="muted">
        {t(
          'Pharos knows only subscribers. It does not know callers that use DNS, query without subscribing, or are behind a link.',
        )}
      </p>
    </>
  );
}

interface SideProps {
  kind: 'callers' | 'callees';
  title: string;
  neighbours: Neighbour[];
}

function Side({ kind, title, neighbours }: SideProps) {
  const { t } = useTranslation();
  const [isWhole, setWhole] = useState(false);
  const shown = isWhole ? neighbours : neighbours.slice(0, FIRST_SHOWN);
  return (
    <section className={kind} aria-label={title}>
      <h2>{title}</h2>
      {shown.length === 0 && <p className="muted">{t('No subscriptions')}</p>}
      <ul>
        {shown.map(({ name, service, clients, byAddress }, index) => (
          <li key={index}>
            <div className="neighbour">
              {service ? <Link to={`${servicePath(service)}&tab=dependencies`}>{name}</Link> : name}
              <small className="muted">
                {service && plain(`${service.groupName} · `)}
                {t('{count} subscribing {count:client|clients}', { count: clients })}
                {byAddress && ` · ${t('matched only by IP address')}`}
              </small>
            </div>
          </li>
        ))}
      </ul>
      {shown.length < neighbours.length && (
        <Button type="link" onClick={() => setWhole(true)}>
          {t('and {count} more', { count: neighbours.length - shown.length })}
        </Button>
      )}
    </section>
  );
}
