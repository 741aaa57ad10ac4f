import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Skeleton } from 'antd';
import { readEncryption, startEncryption, stopEncryption, type Encryption } from '../api/encryption';
import { useFreshness } from '../app/freshness';
import { Failure } from '../components/status/Failure';
import { Heading } from '../components/navigation/Heading';
import { plain } from '../components/text';
import { useConfirm } from '../components/actions/useConfirm';
import { useRiskyChange } from '../components/actions/useRiskyChange';
import { WithCode } from '../components/WithCode';
import { useTranslation, type Text } from '../i18n';

const POLL_MILLIS = 3_000;
const STARTED: Text = 'The conversion has started';
const START_EFFECT: Text =
  'If you lose the key file, you cannot read these configurations. Earlier backups, exports, set-aside files and database logs are not encrypted.';
const NACOS_EFFECT: Text = 'A Nacos that uses the same tables cannot decrypt them, so its clients get encrypted text.';
const NO_LEADER: Text = 'This node has no leader, so this is the last state that it knows. You cannot change it now.';
const NO_KEY: Text =
  'This node has no key. Run `pharos encryption new-key conf/keys`, copy the file to every node, set `pharos.encryption.key-file`, and restart the nodes.';

function stateOf({ phase, key, trouble }: Encryption): Text {
  if (phase === 'CONVERTING') return 'The nodes are converting the stored configurations.';
  if (phase === 'ERASING') return 'The nodes are erasing old copies from logs and snapshots.';
  if (trouble !== '') return 'Some configurations have not been converted.';
  return key === '' ? 'Encryption is off.' : 'The configurations named cipher-* are encrypted with the key {key}.';
}

export default function EncryptionPage() {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  const risky = useRiskyChange();
  const hasNoLeader = useFreshness().noLeaderSince !== undefined;
  const { data, error, refetch } = useQuery({
    queryKey: ['encryption'],
    queryFn: readEncryption,
    refetchInterval: POLL_MILLIS,
  });
  if (error) return <Failure error={error} retry={() => void refetch()} />;
  if (!data) return <Skeleton />;
  const { key, trouble, waitingFor } = data;
  const newest = data.keys.at(-1);
  const start = () =>
    confirm({
      title: t('Encrypt the configurations named cipher-*?'),
      effect: `${t(START_EFFECT)} ${data.database ? t(NACOS_EFFECT) : ''}`,
      button: 'Encrypt',
      done: STARTED,
      change: startEncryption,
    });
  const stop = () =>
    confirm({
      title: t('Decrypt the configurations named cipher-*?'),
      effect: t('These configurations and their history will be stored as plain text.'),
      button: 'Decrypt',
      done: STARTED,
      change: () => risky(stopEncryption),
    });
  return (
    <>
      <Heading title={t('Encryption')}>
        <Button danger disabled={hasNoLeader || (key === '' && !trouble)} onClick={stop}>
          {t('Decrypt')}
        </Button>
        <Button type="primary" disabled={hasNoLeader || !newest || (newest === key && !trouble)} onClick={start}>
          {t('Encrypt')}
        </Button>
      </Heading>
      {hasNoLeader && <p className="problem">{t(NO_LEADER)}</p>}
      <Alert
        showIcon
        type={trouble ? 'warning' : 'info'}
        title={t(stateOf(data), { key })}
        description={trouble ? plain(t.field(data, 'trouble')) : undefined}
      />
      {waitingFor.length > 0 && <p>{t('These nodes have not finished: {nodes}', { nodes: waitingFor.join(', ') })}</p>}
      <p>
        <WithCode text={newest ? t('The newest key is `{newest}`.', { newest }) : t(NO_KEY)} />
      </p>
    </>
  );
}
