import { useState, type ReactNode } from 'react';
import { publishRequest, type ChangeRequest } from '../../api/review';
import { BY_ADDRESS } from '../../components/status/Departures';
import { Dialog } from '../../components/actions/Dialog';
import { InNamespace } from '../../components/NamespaceTag';
import { useAction } from '../../components/actions/useAction';
import { useGrayConsent } from '../../components/actions/useGrayConsent';
import { useTranslation } from '../../i18n';

interface Props {
  request: ChangeRequest;
  /** Description of what the publication affects. */
  children: ReactNode;
  onClose: () => void;
}

/** Publishes a request after its gray release. */
export function PublishAllDialog({ request, children, onClose }: Props) {
  const { t } = useTranslation();
  const run = useAction();
  const consent = useGrayConsent(request.id, BY_ADDRESS);
  const [isBusy, setBusy] = useState(false);
  const publish = async () => {
    setBusy(true);
    await run(() => publishRequest(request), 'Published');
    onClose();
  };
  return (
    <Dialog
      width={640}
      title={<InNamespace>{t('Publish request #{id} to all clients?', { id: request.id })}</InNamespace>}
      okText={t('Publish')}
      okButtonProps={{ danger: consent.hasDoubts, disabled: consent.isBlocked, loading: isBusy }}
      onOk={publish}
      onCancel={onClose}
    >
      {consent.question}
      {children}
    </Dialog>
  );
}
