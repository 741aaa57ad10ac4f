import { useState } from 'react';
import type { RecentChange } from '../../api/overview';
import { useAi } from '../../app/useAi';
import { explain } from '../../components/status/Failure';
import { Name } from '../../components/Name';
import { configPath, pathIn, servicePath } from '../../components/navigation/paths';
import { plain } from '../../components/text';
import { Time } from '../../components/time/Time';
import { useRecent } from '../../components/navigation/useRecent';
import { useTranslation, type Text } from '../../i18n';
import { GoBack, GoBackButton, type Origin } from '../rollback/GoBack';
import { Panel } from './Panel';

const STORED = {
  mcp: { tab: 'mcp', text: 'MCP server changed' },
  agent: { tab: 'agents', text: 'Agent changed' },
  skill: { tab: 'skills', text: 'Skill changed' },
  prompt: { tab: 'prompts', text: 'Prompt changed' },
} as const;

function pathOf(change: RecentChange, hasAi: boolean): string {
  if (!change.stores || !hasAi) return `${configPath(change)}&tab=history`;
  const query = new URLSearchParams({ tab: STORED[change.stores.kind].tab, name: change.stores.name });
  return `${pathIn('/ai', change.namespaceId)}&${query.toString()}`;
}

function actionOf({ operation, isGray, stores }: RecentChange): Text {
  if (stores) return STORED[stores.kind].text;
  if (isGray) return operation === 'DELETE' ? 'Gray release was ended' : 'Gray release was published';
  return ({ INSERT: 'Created', UPDATE: 'Changed', DELETE: 'Deleted' } as const)[operation];
}

/** The latest changes of configurations, in all namespaces that the user may read. */
export function RecentChanges() {
  const hasAi = useAi();
  const { t } = useTranslation();
  const { data, error } = useRecent();
  const [origin, setOrigin] = useState<Origin>();
  return (
    <Panel title={t('Recent changes in all namespaces')}>
      {error && <p className="problem">{explain(error, t)}</p>}
      {data?.configs.length === 0 && <p className="muted">{t('The history has no changes.')}</p>}
      <ul className="nodes">
        {data?.configs.map((one) => (
          <li key={one.id}>
            <Name text={one.stores?.name ?? one.dataId} to={pathOf(one, hasAi)} />
            <span className="note">
              {plain([one.namespaceId, t(actionOf(one)), t.user(one.user)].filter(Boolean).join(' · '))}
            </span>
            <span className="muted">
              <Time at={one.at} />
            </span>
            {!one.isGray && <GoBackButton origin={{ ...one, entry: Number(one.id) }} onClick={setOrigin} isCompact />}
          </li>
        ))}
      </ul>
      <GoBack origin={origin} onClose={() => setOrigin(undefined)} />
    </Panel>
  );
}

/** The services that have fewer instances than at their peak of the last hour. */
export function Losses() {
  const { t } = useTranslation();
  const { data } = useRecent();
  if (!data?.lossCount) return null;
  const more = data.lossCount - data.losses.length;
  return (
    <Panel title={t('Services that lost instances in the last hour')}>
      <ul className="nodes">
        {data.losses.map((one) => (
          <li key={servicePath(one)}>
            <Name text={one.serviceName} to={`${servicePath(one)}&tab=events`} />
            <span className="note">{plain(one.namespaceId)}</span>
            <b className={one.now === 0 ? 'problem' : ''}>
              {t('from {peak} to {now}', { peak: one.peak, now: one.now })}
            </b>
            <span className="muted">
              <Time at={one.peakAt} />
            </span>
          </li>
        ))}
      </ul>
      {more > 0 && <span className="muted">{t('and {count} more', { count: more })}</span>}
    </Panel>
  );
}
