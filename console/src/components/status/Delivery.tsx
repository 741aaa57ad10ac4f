import { useQuery } from '@tanstack/react-query';
import { Alert, Tag } from 'antd';
import { readDelivery, type Delivery as Counts } from '../../api/review';
import type { ConfigKey } from '../../api/types';
import { useTranslation } from '../../i18n';
import { BY_ADDRESS, GrayDoubts, isDoubtful } from './Departures';
import { explain } from './Failure';
import { ServicesAtAddress } from './ServicesAtAddress';
import { plain, withPort } from '../text';

/** No event tells that a client has fetched a content, or has begun to listen. */
const LAGGING_POLL_MILLIS = 1_000;
const POLL_MILLIS = 4_000;

interface Props {
  /** A configuration, or the id of a request. */
  subject: ConfigKey | number;
  /** Whether some clients are meant to have another content than the others. */
  isGray: boolean;
}

/** Keeps asking who has the contents of a configuration, or of the request with this id. */
export function useDelivery(subject: ConfigKey | number) {
  return useQuery({
    queryKey: ['configs', 'delivery', subject],
    queryFn: () => readDelivery(subject),
    gcTime: 0,
    refetchInterval: ({ state }) => (state.data?.lagging.length ? LAGGING_POLL_MILLIS : POLL_MILLIS),
  });
}

/** Follows a publication: counts the listeners that have it, and names the others. */
export function Delivery({ subject, isGray }: Props) {
  const { t } = useTranslation();
  const { data, error } = useDelivery(subject);
  const look = { showIcon: true, role: 'status', className: 'delivery gap-below' };
  if (error) {
    const title = t('The listeners cannot be counted now.');
    return <Alert {...look} type="warning" title={title} description={explain(error, t)} />;
  }
  if (!data) return <Alert {...look} type="info" title={t('Counting the listeners …')} />;

  const { listeners: all, upToDate: count, onGray, silentNodes } = data;
  const isComplete = count === all && silentNodes.length === 0;
  // After a publication for all, a listener on a gray release does not have the new content.
  const held = isGray ? 0 : data.heldByGray;
  const heldBack = t(
    '{count} of {all} {all:listener|listeners} {count:has|have} it; {held} still {held:gets|get} a gray release',
    { count: count - held, all, held },
  );
  const counted =
    isGray || onGray > 0
      ? t(
          '{count} of {all} {all:listener|listeners} {count:has|have} the content that is meant for them; {onGray} on a gray release',
          { count, all, onGray },
        )
      : t('{count} of {all} {all:listener|listeners} {count:has|have} it', { count, all });
  const isRequest = typeof subject === 'number';
  const doubts = (isGray ? data.grays : []).filter(
    (one) => isDoubtful(one) && (!isRequest || one.grayName === BY_ADDRESS),
  );
  const isFine = isComplete && doubts.length === 0;
  return (
    <Alert
      {...look}
      type={isFine && held === 0 ? (all === 0 ? 'info' : 'success') : 'warning'}
      title={all === 0 && isComplete ? t('No client listens now.') : held > 0 ? heldBack : counted}
      action={
        isRequest && !isGray && all > 0 && <span className="wide-only">{t('Counted by what is published now')}</span>
      }
      description={
        !isFine && (
          <>
            <GrayDoubts grays={doubts} namesConfigs={isRequest} />
            <Laggards counts={data} namesConfigs={isRequest} />
          </>
        )
      }
    />
  );
}

function Laggards({ counts, namesConfigs }: { counts: Counts; namesConfigs: boolean }) {
  const { t } = useTranslation();
  const { listeners, upToDate, lagging, silentNodes } = counts;
  const unnamed = listeners - upToDate - lagging.length;
  return (
    <>
      {lagging.length > 0 && (
        <ul className="laggards" tabIndex={0} aria-label={t('Listeners that lag')}>
          {lagging.map((one, index) => (
            <li key={index}>
              <code>{withPort(one)}</code>
              {one.app !== '' && <span>{plain(one.app)}</span>}
              <ServicesAtAddress registered={one.registered} />
              {namesConfigs && <span>{plain(one.dataId)}</span>}
              <Tag>
                {one.pending
                  ? t('Has not listened since it has connected')
                  : one.away
                    ? t('Was told, and has not asked again')
                    : t('Has not fetched it yet')}
              </Tag>
            </li>
          ))}
          {unnamed > 0 && <li>{t('and {count} more', { count: unnamed })}</li>}
        </ul>
      )}
      {silentNodes.length > 0 &&
        t('These nodes do not answer, so their listeners are not counted: {nodes}', {
          nodes: plain(silentNodes.join(', ')),
        })}
    </>
  );
}
