import { Tag } from 'antd';
import type { Effect } from '../../api/review';
import { Departures } from '../../components/status/Departures';
import { useTranslation } from '../../i18n';

/** Shows how many clients received a version, and which of them disconnected soon afterwards. */
export function VersionEffect({ effect }: { effect: Effect | undefined }) {
  const { t } = useTranslation();
  if (!effect) return null;
  const { receivers: all, missing } = effect;
  return (
    <>
      {missing > 0 ? (
        <Tag color="red">{t('{count} of {all} {all:client|clients} disappeared', { count: missing, all })}</Tag>
      ) : (
        <span className="muted">{t('Received by {count} {count:client|clients}', { count: all })}</span>
      )}
      <Departures effect={effect} />
    </>
  );
}
