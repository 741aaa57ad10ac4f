import { Tag } from 'antd';
import type { Effect, GrayState } from '../../api/review';
import { useTranslation } from '../../i18n';
import { plain } from '../text';
import { span } from '../time/time';

/** The name of a gray release by address or percentage. A change request has only this kind. */
export const BY_ADDRESS = 'beta';

/** Returns whether no client has a gray release, or whether one of its receivers is missing. */
export const isDoubtful = ({ listeners, effect }: GrayState): boolean => listeners === 0 || effect.missing > 0;

/** Names the clients that have disconnected after they received a content. */
export function Departures({ effect: { departures, disconnected } }: { effect: Effect }) {
  const { t } = useTranslation();
  if (departures.length === 0) return null;
  return (
    <ul className="laggards" tabIndex={0} aria-label={t('Clients that have disconnected')}>
      {departures.map((one, index) => (
        <li key={index}>
          <span>
            {t('{address} received this content and disconnected {time} later.', {
              address: plain(one.ip),
              time: span(one.afterMillis, t),
            })}
          </span>
          {!['', 'unknown'].includes(one.app) && <span>{plain(one.app)}</span>}
          {one.restarts > 0 && (
            <Tag>{t('Restarted and disconnected again {count} {count:time|times}', { count: one.restarts })}</Tag>
          )}
          {one.withProxy && <Tag>{t('All clients of its proxy disconnected')}</Tag>}
          {one.replaced && <Tag>{t('Replaced by a new client')}</Tag>}
        </li>
      ))}
      {disconnected > departures.length && (
        <li>{t('and {count} more', { count: disconnected - departures.length })}</li>
      )}
    </ul>
  );
}

/** Says that a client which looks disconnected may be at one of these nodes. */
export function UnseenNodes({ nodes }: { nodes: string[] }) {
  const { t } = useTranslation();
  if (nodes.length === 0) return null;
  return (
    <div>
      {t('These nodes do not answer, so their clients are unknown: {nodes}', {
        nodes: plain(nodes.join(', ')),
      })}
    </div>
  );
}

/** Explains for each of these gray releases why it proves nothing. */
export function GrayDoubts({ grays, namesConfigs }: { grays: GrayState[]; namesConfigs: boolean }) {
  const { t } = useTranslation();
  return (
    <>
      {grays.map(({ groupName, dataId, grayName, effect }) => (
        <div key={`${groupName} ${dataId} ${grayName}`}>
          {namesConfigs && <Tag>{plain(dataId)}</Tag>}
          {grayName !== BY_ADDRESS && <Tag>{plain(grayName.replace(/^tag_/, ''))}</Tag>}{' '}
          <b>
            {effect.missing > 0
              ? t('{count} of {all} {all:client|clients} disappeared after receiving the gray release.', {
                  count: effect.missing,
                  all: effect.receivers,
                })
              : t('No listener has the gray release now, so nothing shows that its content works.')}
          </b>
          <Departures effect={effect} />
        </div>
      ))}
      <UnseenNodes nodes={grays[0]?.silentNodes ?? []} />
    </>
  );
}
