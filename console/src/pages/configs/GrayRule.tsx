import { Tag } from 'antd';
import type { GrayRelease } from '../../api/types';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

/** Says which clients a gray release is for. */
export function GrayRule({ release }: { release: Pick<GrayRelease, 'kind' | 'rule'> }) {
  const { t } = useTranslation();
  return (
    <span className="gray-rule">
      {release.kind === 'tag' ? t('Clients with the tag') : t('Clients at')}{' '}
      <Tag color="gold">{plain(release.rule)}</Tag>
    </span>
  );
}
