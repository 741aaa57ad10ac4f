import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Tag } from 'antd';
import { Link } from 'react-router';
import { listDeleted, type ConfigFilter } from '../../api/configs';
import type { DeletedConfig } from '../../api/types';
import { DataTable } from '../../components/DataTable';
import { Name } from '../../components/Name';
import { configPath } from '../../components/navigation/paths';
import { authorOf } from '../../components/text';
import { clock } from '../../components/time/time';
import { useTranslation } from '../../i18n';

interface Props {
  filter: ConfigFilter;
  onPage: (paging: { pageNo: number; pageSize: number }) => void;
}

const historyPath = (config: DeletedConfig) => `${configPath(config)}&tab=history`;

/** Configurations that were deleted, for as long as the history has them. */
export function DeletedList({ filter, onPage }: Props) {
  const { t } = useTranslation();
  const deleted = useQuery({
    queryKey: ['configs', 'deleted', filter],
    queryFn: () => listDeleted(filter),
    placeholderData: keepPreviousData,
  });
  return (
    <DataTable<DeletedConfig>
      query={deleted}
      paging={filter}
      onPage={onPage}
      rowKey={configPath}
      empty={t('The history has no such deleted configuration.')}
      columns={[
        {
          title: t('Data ID'),
          render: (_, one) => (
            <span className="marked">
              <Name text={one.dataId} to={historyPath(one)} />
              {one.grayCount > 0 && <Tag color="gold">{t('Gray')}</Tag>}
            </span>
          ),
        },
        {
          title: t('Group'),
          responsive: ['sm'],
          render: (_, one) => <Name text={one.groupName} />,
        },
        { title: t('Deleted'), render: (_, one) => clock(one.at) },
        { title: t('By'), responsive: ['md'], render: (_, one) => authorOf(one, t) },
        {
          key: 'history',
          align: 'right',
          responsive: ['sm'],
          render: (_, one) => <Link to={historyPath(one)}>{t('History')}</Link>,
        },
      ]}
    />
  );
}
