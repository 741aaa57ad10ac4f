import { Button } from 'antd';
import { useState } from 'react';
import { endRequestRelease, isPending, requestSubject, type ChangeRequest } from '../../api/review';
import { unlessChanged } from '../../api/versions';
import { Delivery } from '../../components/status/Delivery';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation } from '../../i18n';
import { GrayRule } from '../configs/GrayRule';
import { ReleaseDialog } from './ReleaseDialog';

/** Follows a request to its clients: its gray release with the next steps, or its publication. */
export function RequestDelivery({ request }: { request: ChangeRequest }) {
  const { t } = useTranslation();
  const confirm = useConfirm();
  const [widened, setWidened] = useState<ChangeRequest | null>(null);
  const { id, gray, status, operations } = request;
  if (status === 'PUBLISHED') return <Delivery subject={id} isGray={false} />;
  if (gray === undefined || !isPending(request)) return null;

  const rule = <GrayRule release={{ kind: 'address', rule: gray }} />;
  const end = () =>
    confirm({
      title: t('End this gray release?'),
      effect: (
        <>
          <p>{t('These clients receive the content of all others again:')}</p>
          {rule}
        </>
      ),
      button: 'End it',
      done: 'Ended',
      change: () => unlessChanged(requestSubject(request), request, endRequestRelease),
    });
  return (
    <section className="card">
      <header>
        <b>{t('Gray release')}</b>
        {rule}
        <span className="actions">
          {operations.some((one) => one !== 'COMMENT') && <Button onClick={end}>{t('End it')}</Button>}
          {operations.includes('PUBLISH') && <Button onClick={() => setWidened(request)}>{t('Widen …')}</Button>}
        </span>
      </header>
      <div className="card-body">
        <Delivery subject={id} isGray />
      </div>
      {widened && <ReleaseDialog request={widened} onClose={() => setWidened(null)} />}
    </section>
  );
}
