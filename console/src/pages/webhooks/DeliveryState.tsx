import { Tag } from 'antd';
import type { Webhook } from '../../api/webhooks';
import { plain } from '../../components/text';
import { Time } from '../../components/time/Time';
import { useTranslation } from '../../i18n';

/** How the deliveries to a webhook go. */
export function DeliveryState({ webhook }: { webhook: Webhook }) {
  const { t } = useTranslation();
  const { lastSuccessAt, lastFailureAt, failures, waiting, dropped } = webhook;
  // Saving a webhook resets its count of failures, which does not show that it works.
  const hasFailed = failures > 0 || lastFailureAt > lastSuccessAt;
  return (
    <>
      <span className="tags">
        {hasFailed && <Tag color="red">{t('Failed')}</Tag>}
        {!hasFailed && lastSuccessAt > 0 && <Tag color="green">{t('Delivered')}</Tag>}
        {!hasFailed && lastSuccessAt === 0 && <Tag>{t('No event sent yet')}</Tag>}
        {waiting > 0 && <Tag color="orange">{t('{count} to send', { count: waiting })}</Tag>}
        {dropped > 0 && <Tag color="red">{t('{count} dropped', { count: dropped })}</Tag>}
      </span>
      {lastSuccessAt > 0 && (
        <div className="note">
          {t('Last success:')} <Time at={lastSuccessAt} />
        </div>
      )}
      {lastFailureAt > 0 && (
        <div className="note">
          {t('Last failure:')} <Time at={lastFailureAt} />
          <div className={hasFailed ? 'problem' : undefined}>{plain(t.field(webhook, 'lastFailure'))}</div>
        </div>
      )}
    </>
  );
}
