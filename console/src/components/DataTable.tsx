import { Empty, Table, type TableProps } from 'antd';
import { useEffect, type ReactNode } from 'react';
import type { Page } from '../api/types';
import { useTranslation } from '../i18n';
import { Failure } from './status/Failure';

export interface Query<T> {
  data: T | undefined;
  error: Error | null;
  isPending: boolean;
  isPlaceholderData?: boolean;
  refetch: () => unknown;
}

export interface Paging {
  pageNo: number;
  pageSize: number;
}

/** `sort` is the key of a column that has `sorter: true`. */
export interface Sorting {
  sort: string;
  descending: boolean;
}

interface Props<T> extends Omit<TableProps<T>, 'dataSource' | 'pagination' | 'loading'> {
  query: Query<Page<T>> | Query<T[]>;
  /** Absent for lists that come whole. */
  paging?: Paging;
  onPage?: (paging: Paging) => void;
  /** The order in which the server lists. */
  sorting?: Sorting;
  onSort?: (sorting: Sorting) => void;
  /** Text for an empty list, with the next step. */
  empty: ReactNode;
}

/** Rows on a page of a list that comes whole, such as the listeners of a configuration. */
const WHOLE_LIST_ROWS = 100;

/** Table of a list of the server, which also pages it. */
export function DataTable<T extends object>({
  query,
  paging,
  onPage,
  sorting,
  onSort,
  empty,
  columns = [],
  ...table
}: Props<T>) {
  const { t } = useTranslation();
  const { data, error, isPending } = query;
  const items = Array.isArray(data) ? data : (data?.pageItems ?? []);
  const total = Array.isArray(data) ? data.length : (data?.totalCount ?? 0);
  // After the last page was deleted, the one before it is the last.
  const lastPage = paging ? Math.ceil(total / paging.pageSize) : 0;
  const isBeyondLast = paging !== undefined && total > 0 && paging.pageNo > lastPage;
  useEffect(() => {
    if (isBeyondLast) onPage?.({ pageNo: lastPage, pageSize: paging.pageSize });
  }, [isBeyondLast, lastPage, paging, onPage]);
  if (error && !data) return <Failure error={error} retry={() => void query.refetch()} />;
  const order = sorting?.descending ? 'descend' : 'ascend';
  return (
    <Table<T>
      size="small"
      showSorterTooltip={false}
      sortDirections={['ascend', 'descend', 'ascend']}
      onChange={(_, __, sorter, { action }) => {
        if (action !== 'sort' || Array.isArray(sorter)) return;
        onSort?.({ sort: String(sorter.columnKey), descending: sorter.order === 'descend' });
      }}
      {...table}
      columns={columns.map((one) => ({
        ...one,
        ...(sorting && { sortOrder: one.key === sorting.sort ? order : null }),
        title: one.title ?? <span className="unseen">{t('Actions')}</span>,
      }))}
      dataSource={items}
      loading={{ spinning: isPending || query.isPlaceholderData === true, delay: 250 }}
      locale={{
        emptyText: isPending ? (
          <div className="empty" />
        ) : (
          <Empty className="empty" image={Empty.PRESENTED_IMAGE_SIMPLE} description={empty} />
        ),
      }}
      pagination={
        paging && total > 0
          ? {
              current: paging.pageNo,
              pageSize: paging.pageSize,
              total,
              showSizeChanger: total > 10,
              pageSizeOptions: [10, 20, 50, 100],
              showTotal: (count) => t('{count} in all', { count: count.toLocaleString() }),
              onChange: (pageNo, pageSize) => onPage?.({ pageNo: pageSize === paging.pageSize ? pageNo : 1, pageSize }),
            }
          : { pageSize: WHOLE_LIST_ROWS, hideOnSinglePage: true, showSizeChanger: false }
      }
    />
  );
}
