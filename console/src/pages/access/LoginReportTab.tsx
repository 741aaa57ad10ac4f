import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Tag } from 'antd';
import { clearLoginReport, readLoginReport, type MissingRight, type ReportingNode } from '../../api/access';
import { DataTable } from '../../components/DataTable';
import { Name } from '../../components/Name';
import { ServicesAtAddress } from '../../components/status/ServicesAtAddress';
import { plain, withPort } from '../../components/text';
import { Time } from '../../components/time/Time';
import { clock } from '../../components/time/time';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation, type Text } from '../../i18n';

const REFRESH_MILLIS = 10_000;

const ACTIONS: Record<MissingRight['action'], Text> = {
  r: 'Read',
  w: 'Write',
  admin: 'Administrator',
  '': 'A login',
};

const MODES: Record<ReportingNode['mode'], Text> = {
  'report-only': '{node} has recorded requests since {time}.',
  enforced: '{node} has recorded requests since {time}.',
  off: '{node} has recorded refusals since {time}. To also find the clients that would be refused if logins were required, set pharos.auth.report-only=true, and restart the node.',
  unknown: '{node} has not answered.',
};

const FULL: Text = '{node} has reached its limit of entries. Fix the listed clients, and then restart this node.';

export function LoginReportTab() {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  const { data, error, isPending, refetch } = useQuery({
    queryKey: ['access', 'login-report'],
    queryFn: readLoginReport,
    refetchInterval: REFRESH_MILLIS,
  });
  const clear = () =>
    confirm({
      title: t('Clear the login report?'),
      effect: t('Past requests are forgotten. Clients that are still connected stay listed.'),
      button: 'Clear the report',
      done: 'Saved',
      change: clearLoginReport,
    });

  return (
    <>
      {data && (
        <Alert
          type={data.complete ? 'info' : 'warning'}
          showIcon
          className="gap-below"
          title={
            data.complete
              ? t('This report lists the clients that are refused, or would be refused if logins were required.')
              : t('The report is incomplete, so clients may be missing from it.')
          }
          action={<Button onClick={clear}>{t('Clear the report')}</Button>}
          description={data.nodes.map(({ address, mode, since, truncated }) => (
            <div key={address}>{t(truncated ? FULL : MODES[mode], { node: address, time: clock(since) })}</div>
          ))}
        />
      )}
      <DataTable<MissingRight>
        query={{ data: data?.entries, error, isPending, refetch }}
        rowKey={(one) => JSON.stringify(one)}
        empty={t('No client is listed.')}
        columns={[
          {
            title: t('Application'),
            render: (_, one) => (
              <>
                <Name text={one.app} />
                <ServicesAtAddress registered={one.registered} />
              </>
            ),
          },
          { title: t('Address'), render: (_, one) => withPort(one) },
          { title: t('Client'), render: (_, one) => <Name text={one.agent} /> },
          { title: t('User'), render: (_, one) => plain(one.user || `(${t.field(one, 'failure')})`) },
          {
            title: t('Lacks'),
            render: (_, one) => (
              <span className="marked">
                <Tag>{t(ACTIONS[one.action] ?? 'A login')}</Tag>
                <Name text={one.resource} />
              </span>
            ),
          },
          { title: t('Refused requests'), render: (_, one) => one.refused },
          {
            title: t('Last seen'),
            render: (_, one) => (one.connected ? t('Still connected') : <Time at={one.lastAt} />),
          },
        ]}
      />
    </>
  );
}
