import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { Link } from 'react-router';
import { listGrayOnly } from '../../api/configs';
import { useScope } from '../../app/session';
import { configPath } from '../../components/navigation/paths';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

const SHOWN = 10;

/** Configurations that the list lacks, although the clients of their gray releases still get them. */
export function GrayOnlyList() {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const { data } = useQuery({
    queryKey: ['configs', 'gray-only', namespaceId],
    queryFn: () => listGrayOnly(namespaceId, SHOWN),
  });
  if (!data || data.totalCount === 0) return null;
  const more = data.totalCount - data.pageItems.length;
  return (
    <Alert
      type="warning"
      showIcon
      className="gap-below"
      data-gray-only
      title={t(
        'These configurations have only gray releases. Their gray clients still get a content, and all other clients get none.',
      )}
      description={
        <ul className="affected">
          {data.pageItems.map((one) => (
            <li key={configPath(one)}>
              <b>{plain(one.dataId)}</b> {plain(`· ${one.groupName} · ${one.grayNames.join(', ')} · `)}
              <Link to={`${configPath(one)}&tab=gray`}>{t('Review and end it')}</Link>
            </li>
          ))}
          {more > 0 && <li>{t('and {count} more', { count: more })}</li>}
        </ul>
      }
    />
  );
}
