import { Tag } from 'antd';
import type { GrayRelease } from '../../api/types';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { parseRule } from './grayClients';

/** Says which clients a gray release is for. */
export function GrayRule({ release }: { release: Pick<GrayRelease, 'kind' | 'rule'> }) {
  const { t } = useTranslation();
  if (release.kind === 'tag') {
    return (
      <span className="gray-rule">
        {t('Clients with the tag')} <Tag color="gold">{plain(release.rule)}</Tag>
      </span>
    );
  }
  const { addresses, percent } = parseRule(release.rule);
  return (
    <span className="gray-rule">
      {addresses.length > 0 && (
        <>
          {t('Clients at')} <Tag color="gold">{plain(addresses.join(', '))}</Tag>
          {percent !== undefined && ' + '}
        </>
      )}
      {percent !== undefined && <Tag color="gold">{t('{percent}% of all addresses', { percent })}</Tag>}
    </span>
  );
}
