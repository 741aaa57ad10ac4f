import { useQuery } from '@tanstack/react-query';
import { Segmented, Select } from 'antd';
import { Link } from 'react-router';
import { isPending, listRequests, type RequestSummary } from '../api/review';
import { useScope, useSession } from '../app/session';
import { DataTable } from '../components/DataTable';
import { Heading } from '../components/navigation/Heading';
import { NamespaceSelect } from '../components/forms/NamespaceSelect';
import { NamespaceTag } from '../components/NamespaceTag';
import { requestPath } from '../components/navigation/paths';
import { SearchField } from '../components/forms/SearchField';
import { plain } from '../components/text';
import { Time } from '../components/time/Time';
import { useUrlState } from '../components/navigation/useUrlState';
import { useTranslation } from '../i18n';
import { STATUSES, StatusTag } from './requests/StatusTag';
import { namesOf, titleOf } from './requests/texts';

/** `show` is `all`, `review` or `mine`; `only` names a namespace. */
const INITIAL = { text: '', only: '', status: '', show: 'all', pageNo: 1, pageSize: 20 };

export default function RequestsPage() {
  const { t } = useTranslation();
  const scope = useScope();
  const { username } = useSession();
  const [{ text, only, status, show, pageNo, pageSize }, setFilter] = useUrlState(INITIAL);
  const requests = useQuery({ queryKey: ['requests', 'list'], queryFn: () => listRequests({}) });

  const fits = (one: RequestSummary) =>
    (only === '' || one.namespaceId === only) &&
    (status === '' || one.status === status) &&
    (show !== 'mine' || one.author === username) &&
    (show !== 'review' || one.operations.includes('APPROVE')) &&
    [titleOf(one, t), one.note, one.author, ...one.dataIds].some((part) =>
      part.toLowerCase().includes(text.trim().toLowerCase()),
    );
  const found = requests.data?.filter(fits).sort((a, b) => Number(isPending(b)) - Number(isPending(a)));
  const page = found && {
    totalCount: found.length,
    pageNumber: pageNo,
    pagesAvailable: Math.ceil(found.length / pageSize),
    pageItems: found.slice((pageNo - 1) * pageSize, pageNo * pageSize),
  };

  return (
    <>
      <Heading
        title={t('Change requests')}
        note={t('Changes of configurations that are reviewed, published and rolled back together.')}
      />
      <div className="filters">
        <SearchField
          main
          value={text}
          label={t('Note, author or data ID')}
          onSearch={(next) => setFilter({ text: next })}
        />
        <NamespaceSelect
          allowClear
          className="medium"
          among={scope.namespaces}
          placeholder={t('All namespaces')}
          aria-label={t('Only in the namespace')}
          value={only === '' ? null : only}
          onChange={(next: string | undefined) => setFilter({ only: next ?? '' })}
        />
        <Select
          allowClear
          className="medium"
          placeholder={t('Status')}
          aria-label={t('Status')}
          value={status === '' ? null : status}
          onChange={(next: string | undefined) => setFilter({ status: next ?? '' })}
          options={Object.entries(STATUSES).map(([value, one]) => ({ value, label: t(one.text) }))}
        />
        {username !== '' && (
          <Segmented
            aria-label={t('Show')}
            value={show}
            onChange={(next) => setFilter({ show: next })}
            options={[
              { value: 'all', label: t('All') },
              { value: 'review', label: t('I can approve') },
              { value: 'mine', label: t('Mine') },
            ]}
          />
        )}
      </div>
      <DataTable<RequestSummary>
        query={{ ...requests, data: page }}
        paging={{ pageNo, pageSize }}
        onPage={setFilter}
        rowKey="id"
        empty={
          requests.data?.length
            ? t('No request fits.')
            : t(
                'No change requests yet. Edit, delete, copy or import configurations, and choose “Make a change request” in the dialog.',
              )
        }
        columns={[
          {
            title: t('Change request'),
            className: 'breaking',
            render: (_, one) => (
              <>
                <Link to={requestPath(one)}>{titleOf(one, t)}</Link>
                {one.note !== '' && <div className="muted">{namesOf(one, t)}</div>}
                <span className="narrow-only">
                  <NamespaceTag scope={scope} id={one.namespaceId} />
                </span>
              </>
            ),
          },
          {
            title: t('Namespace'),
            responsive: ['sm'],
            render: (_, one) => <NamespaceTag scope={scope} id={one.namespaceId} />,
          },
          { title: t('Status'), render: (_, one) => <StatusTag request={one} /> },
          {
            title: t('Author'),
            responsive: ['md'],
            render: (_, one) => plain(t.user(one.author) || '–'),
          },
          {
            title: t('Changed'),
            responsive: ['md'],
            className: 'one-line',
            render: (_, one) => <Time at={one.modifyTime} />,
          },
        ]}
      />
    </>
  );
}
