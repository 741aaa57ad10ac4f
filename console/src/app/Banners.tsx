import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Link, useLocation } from 'react-router';
import { readCluster } from '../api/cluster';
import type { Refusal } from '../api/types';
import { Age } from '../components/time/Age';
import { keyOf, textOf } from '../components/status/Findings';
import { configPath, pathIn, requestPath } from '../components/navigation/paths';
import { plain } from '../components/text';
import { useTranslation, type Text } from '../i18n';
import { useDraftKeys, type DraftKey } from './drafts';
import { useFreshness } from './freshness';
import { useScope } from './session';

const POLL_MILLIS = 10_000;

/** The pages that list the findings. They need no banner for the same cause. */
const FINDING_PAGES = ['/overview', '/cluster'];

const REFUSED: Record<Refusal['changes'], Text> = {
  configs: 'Configurations and namespaces cannot be changed now, because of the database.',
  others:
    'Namespaces, persistent instances, settings of services and instances, change requests, and accounts cannot be changed now.',
  all: 'Configurations, namespaces, persistent instances, settings of services and instances, change requests, and accounts cannot be changed now.',
};

/** Says on every page which changes the node refuses, and since when its data may be out of date. */
export function StatusBanner() {
  const { t, language } = useTranslation();
  const { namespaceId } = useScope();
  const { data } = useQuery({
    queryKey: ['cluster'],
    queryFn: readCluster,
    refetchInterval: POLL_MILLIS,
  });
  const { pathname } = useLocation();
  const { offlineSince, noLeaderSince, noDatabaseSince } = useFreshness();
  if (offlineSince !== undefined) {
    return (
      <div className="banners">
        <Alert
          type="error"
          showIcon
          data-offline
          title={t('The node that serves this console does not answer. Trying again …')}
          description={<Age since={offlineSince} />}
        />
      </div>
    );
  }
  const listsFindings = FINDING_PAGES.includes(pathname);
  if (listsFindings && data?.findings.some((one) => one.refusesWrites)) return null;
  const ageOf = (changes: Refusal['changes']) => {
    const since = changes === 'configs' ? noDatabaseSince : noLeaderSince;
    const wasInSync = changes === 'configs' ? data?.hasHadDatabase : data?.hasHadLeader;
    return since !== undefined && <Age since={since} isNodeStart={wasInSync === false} />;
  };
  const details = <Link to={pathIn('/cluster', namespaceId)}>{t('All details')}</Link>;
  const ofDatabase = (data?.findings ?? []).filter(({ name }) => /database|removals|changes-lost/.test(name));
  const isExplained = data?.refusals.some(({ changes }) => changes === 'configs');
  return (
    <div className="banners">
      {data?.refusals.map(({ changes, hasNoLeader, ...refusal }) => (
        <Alert
          key={changes}
          type="error"
          showIcon
          data-refused={changes}
          title={t(REFUSED[changes])}
          description={
            <>
              <div>{plain(t.field(refusal, 'reason'))}</div>
              {hasNoLeader && (
                <div>
                  {t('Reads, ephemeral instances and pushes go on.')}{' '}
                  {t('Health checks are paused: persistent instances keep their last known health.')}
                </div>
              )}
              {ageOf(changes)}
            </>
          }
          action={details}
        />
      ))}
      {!isExplained &&
        !listsFindings &&
        ofDatabase.map((finding) => (
          <Alert
            key={keyOf(finding)}
            type="warning"
            showIcon
            title={t('The database needs your attention.')}
            description={plain(textOf(finding, language).summary)}
            action={details}
          />
        ))}
    </div>
  );
}

function draftPath(key: DraftKey): string {
  if (key.request === undefined) return configPath(key);
  const edit = encodeURIComponent(`${key.groupName}/${key.dataId}`);
  return `${requestPath({ namespaceId: key.namespaceId, id: key.request })}&edit=${edit}`;
}

/** Leads back to what was typed on other pages. */
export function DraftBanner() {
  const { t } = useTranslation();
  const { pathname, search } = useLocation();
  const { namespaceId } = useScope();
  const shown = new URLSearchParams(search);
  const isShown = (key: DraftKey) =>
    key.request === undefined
      ? pathname === '/configs/edit' &&
        key.namespaceId === namespaceId &&
        key.groupName === (shown.get('groupName') ?? '') &&
        key.dataId === (shown.get('dataId') ?? '')
      : pathname === '/requests/detail' && String(key.request) === shown.get('id');
  const others = useDraftKeys().filter((key) => !isShown(key));
  if (others.length === 0) return null;
  return (
    <Alert
      type="info"
      showIcon
      className="gap-below drafts"
      title={
        <>
          {t('Your drafts in this tab:')}
          {others.map((key) => (
            <Link key={draftPath(key)} to={draftPath(key)}>
              {plain(`${key.dataId || t('New configuration')} · ${key.namespaceId}`)}
              {key.request !== undefined && ` · #${key.request}`}
            </Link>
          ))}
        </>
      }
    />
  );
}
