import { Alert } from 'antd';
import { useState } from 'react';
import type { ConfigKey, GrayClients } from '../../api/types';
import { Dialog } from '../../components/actions/Dialog';
import { InNamespace } from '../../components/NamespaceTag';
import { useAction } from '../../components/actions/useAction';
import { useTranslation } from '../../i18n';
import { clientsOf, parseRule, typedOf } from './grayClients';
import { GrayPicker } from './GrayPicker';

interface Props {
  places: ConfigKey[];
  /** The rule that the gray release has; empty before its start. */
  rule: string;
  /** Notice before the step. */
  note?: string | undefined;
  release: (clients: GrayClients) => Promise<unknown>;
  onClose: () => void;
}

/** Starts a gray release, or gives it to more clients. */
export function GrayDialog({ places, rule, note, release, onClose }: Props) {
  const { t } = useTranslation();
  const run = useAction();
  const [typed, setTyped] = useState(() => typedOf(rule));
  const [isBusy, setBusy] = useState(false);
  const clients = clientsOf(typed);
  const before = parseRule(rule);
  const narrows =
    clients !== null &&
    clients.percent !== 100 &&
    ((clients.percent ?? 0) < (before.percent ?? 0) ||
      before.addresses.some((one) => !clients.addresses.includes(one)));

  const send = async () => {
    if (!clients) return;
    setBusy(true);
    if (await run(() => release(clients), 'Published as a gray release')) onClose();
    else setBusy(false);
  };

  return (
    <Dialog
      width={820}
      title={<InNamespace>{rule === '' ? t('Start a gray release') : t('Widen the gray release')}</InNamespace>}
      okText={t('Publish to these clients')}
      okButtonProps={{ disabled: !clients, loading: isBusy }}
      onOk={send}
      onCancel={onClose}
    >
      {note !== undefined && <p>{note}</p>}
      <GrayPicker places={places} value={typed} onChange={setTyped} />
      {narrows && (
        <Alert
          type="warning"
          showIcon
          title={t('Clients that are no longer chosen receive the content of all others again.')}
        />
      )}
    </Dialog>
  );
}
