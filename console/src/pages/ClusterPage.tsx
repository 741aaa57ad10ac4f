import { useQuery } from '@tanstack/react-query';
import { Alert, Progress, Tooltip } from 'antd';
import { readCluster } from '../api/cluster';
import type { ClusterNode } from '../api/types';
import { useFreshness } from '../app/freshness';
import { DataTable } from '../components/DataTable';
import { Advice, Findings } from '../components/status/Findings';
import { Heading } from '../components/navigation/Heading';
import { RoleTag } from '../components/status/RoleTag';
import { plain } from '../components/text';
import { size, span } from '../components/time/time';
import { useTranslation } from '../i18n';

const POLL_MILLIS = 5_000;

export default function ClusterPage() {
  const { t } = useTranslation();
  const cluster = useQuery({
    queryKey: ['cluster'],
    queryFn: readCluster,
    refetchInterval: POLL_MILLIS,
  });
  const status = cluster.data;
  const { offlineSince, noLeaderSince } = useFreshness();
  const isOffline = offlineSince !== undefined;
  const leader = status?.nodes.find((node) => node.role === 'LEADER');
  const newest = Math.max(...(status?.nodes ?? []).map((node) => node.applied ?? 0));

  return (
    <>
      <Heading
        title={t('Cluster')}
        note={
          isOffline
            ? t('The state of the nodes is unknown. Open the console of another node.')
            : status &&
              (status.standalone
                ? t('One node that runs alone')
                : t('{up} of {all} nodes reachable', {
                    up: status.nodes.filter((node) => node.reachable).length,
                    all: status.nodes.length,
                  }))
        }
      />
      {status && !leader && !status.standalone && status.refusals.length === 0 && (
        <Alert
          type="warning"
          showIcon
          className="gap-below"
          title={t('No node leads now; an election takes about a second.')}
        />
      )}
      <DataTable<ClusterNode>
        query={{ ...cluster, data: status?.nodes }}
        rowKey="address"
        empty=""
        columns={[
          {
            title: t('Node'),
            render: (_, node) => (
              <>
                <span className="address">{plain(node.address)}</span>
                {node.self && <span className="muted"> {t('this one')}</span>}
                {node.problem && <div className="problem">{plain(t.field(node, 'problem'))}</div>}
              </>
            ),
          },
          { title: t('Role'), render: (_, node) => <RoleTag node={node} /> },
          {
            title: t('Term'),
            align: 'right',
            render: (_, node) => (node.reachable ? node.term : null) ?? '–',
          },
          {
            title: t('Log'),
            align: 'right',
            responsive: ['sm'],
            render: (_, node) => (isOffline || noLeaderSince !== undefined ? '–' : <Lag node={node} newest={newest} />),
          },
          {
            title: t('gRPC connections'),
            align: 'right',
            responsive: ['sm'],
            render: (_, node) => node.resources?.clients.toLocaleString() ?? '–',
          },
          {
            title: t('Memory'),
            responsive: ['md'],
            render: (_, { resources }) =>
              resources && <Share name={t('Memory')} used={resources.heapUsed} all={resources.heapMax} />,
          },
          {
            title: t('Disk'),
            responsive: ['md'],
            render: (_, { resources }) =>
              resources && (
                <Share name={t('Disk')} used={resources.diskTotal - resources.diskFree} all={resources.diskTotal} />
              ),
          },
          {
            title: t('Version'),
            responsive: ['lg'],
            render: (_, { resources }) => plain(resources?.version ?? '–'),
          },
          {
            title: t('Uptime'),
            responsive: ['lg'],
            align: 'right',
            render: (_, { resources }) => (resources ? span(resources.uptimeMillis, t) : '–'),
          },
        ]}
      />
      {status?.database && (
        <p className="muted">
          {status.database.includes(',')
            ? t('Configurations are stored in one of the databases {places}.', { places: plain(status.database) })
            : t('Configurations are stored in the database {place}.', { place: plain(status.database) })}
        </p>
      )}
      <h2>{t('Findings')}</h2>
      {status && <Findings status={status} />}
      {status && <Advice status={status} />}
    </>
  );
}

function Lag({ node, newest }: { node: ClusterNode; newest: number }) {
  const { t } = useTranslation();
  if (node.applied === null || !node.reachable) return '–';
  const behind = newest - node.applied;
  return (
    <Tooltip
      trigger={['hover', 'focus']}
      title={t('{count} entries applied', { count: node.applied.toLocaleString() })}
    >
      <span className={behind === 0 ? 'muted' : undefined} tabIndex={0}>
        {behind === 0 ? t('current') : t('{count} behind', { count: behind.toLocaleString() })}
      </span>
    </Tooltip>
  );
}

const HIGH_PERCENT = 90;

function Share({ name, used, all }: { name: string; used: number; all: number }) {
  const percent = all === 0 ? 0 : Math.round((used / all) * 100);
  return (
    <Tooltip trigger={['hover', 'focus']} title={`${size(used)} / ${size(all)}`}>
      <Progress
        className="share"
        aria-label={name}
        {...{ tabIndex: 0 }} // Progress passes it on, but its type lacks it.
        percent={percent}
        size="small"
        status={percent >= HIGH_PERCENT ? 'exception' : 'normal'}
        format={(shown) => `${shown ?? 0} %`}
      />
    </Tooltip>
  );
}
