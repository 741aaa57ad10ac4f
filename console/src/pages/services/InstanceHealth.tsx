import { Badge } from 'antd';
import type { Unconfirmed } from '../../api/services';
import type { Instance } from '../../api/types';
import { useFreshness } from '../../app/freshness';
import { withPort } from '../../components/text';
import { clock } from '../../components/time/time';
import { useTranslation, type Text } from '../../i18n';
import { CopyTag, originOf } from './copies';
import { LOST_CONTACTS } from './reasons';

const CAUSES: Record<Instance['check'], Text> = {
  SELF_REPORTED: 'Its client sends no heartbeats, or has registered it as unhealthy.',
  NOT_CHECKED: 'Not checked: it keeps the health that it has.',
  NOT_ALLOWED: 'Not checked: its address is outside pharos.registry.allowed-networks. It keeps its registered health.',
  ALIVE: 'It answers again, and becomes healthy after a few checks.',
  NO_RESPONSE: 'It does not answer the health check.',
  REFUSED: 'It refuses the connection of the health check, or answers it with an error.',
};

interface Props {
  instance: Instance;
  /** Present while the instance is unconfirmed. */
  lost?: Unconfirmed | undefined;
}

/** Address and health of an instance, and the reason where that is not plain. */
export function InstanceHealth({ instance, lost }: Props) {
  const { t } = useTranslation();
  const { ip, port, healthy, check, unhealthySince } = instance;
  const { noLeaderSince } = useFreshness();
  const origin = originOf(instance);
  const address = <span className="address">{withPort({ ip, port })}</span>;
  const cause =
    origin !== '' && check === 'SELF_REPORTED'
      ? t('A copy gets its health from the original. Check the original on {origin}.', { origin })
      : t(CAUSES[check]);
  // Only the leader checks persistent instances.
  if (!instance.ephemeral && noLeaderSince !== undefined) {
    return (
      <>
        <Badge className="instance" status="default" text={address} />
        <CopyTag origin={origin} />
        <div className="muted">
          {t('Health unknown. Last known, at {time}: {health}', {
            time: clock(noLeaderSince),
            health: healthy ? t('Healthy') : t('Unhealthy'),
          })}
        </div>
      </>
    );
  }
  if (!instance.ephemeral && healthy && !instance.lastCheck && check === 'ALIVE') {
    return (
      <>
        <Badge className="instance" status="default" text={address} />
        <div className="muted">{t('Not checked yet')}</div>
      </>
    );
  }
  const isUnchecked = check === 'NOT_ALLOWED' || check === 'NOT_CHECKED';
  const listed = lost || instance.unconfirmedCopy ? 'warning' : isUnchecked ? 'default' : 'success';
  return (
    <>
      <Badge className="instance" status={healthy ? listed : 'error'} text={address} />
      <CopyTag origin={origin} />
      {healthy ? (
        <span className="unseen">{t('Healthy')}</span>
      ) : (
        <div className="problem">
          {unhealthySince === undefined ? t('Unhealthy') : t('Unhealthy since {time}', { time: clock(unhealthySince) })}
        </div>
      )}
      {(!healthy || isUnchecked) && <div className="muted">{cause}</div>}
      {instance.unconfirmedCopy && (
        <div>{t('Unconfirmed, because the link has lost contact with {origin}.', { origin })}</div>
      )}
      {lost && (
        <>
          <div>{t('Unconfirmed since {time}', { time: clock(lost.since) })}</div>
          <div className="muted">{t(LOST_CONTACTS[lost.reason])}</div>
        </>
      )}
    </>
  );
}
