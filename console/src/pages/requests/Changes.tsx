import { Pagination } from 'antd';
import { useState } from 'react';
import type { Change, ChangeRequest } from '../../api/review';
import { useUrlState } from '../../components/navigation/useUrlState';
import { useTranslation } from '../../i18n';
import { ChangeCard } from './ChangeCard';
import { ChangeDialog } from './ChangeDialog';
import { LostDrafts } from './LostDrafts';
import { placeOf } from './places';

/** Differences cost time to draw, and a request may have thousands. */
const PAGE_SIZE = 10;

/** `edit` is the place of the change that is being edited. */
const INITIAL = { edit: '' };

const isFlagged = (change: Change) => Number(change.outdated || change.problem !== undefined);

/** The changes of a request, a page at a time. Those that need attention are on the first. */
export function Changes({ request }: { request: ChangeRequest }) {
  const { t } = useTranslation();
  const [{ edit }, setState] = useUrlState(INITIAL);
  const [wantedPage, setPage] = useState(1);
  const count = request.changes.length;
  const page = Math.min(wantedPage, Math.ceil(count / PAGE_SIZE));
  const changes = count > PAGE_SIZE ? request.changes.toSorted((a, b) => isFlagged(b) - isFlagged(a)) : request.changes;
  const edited = changes.find((one) => placeOf(one) === edit);
  const pages = (
    <Pagination
      hideOnSinglePage
      showSizeChanger={false}
      className="gap-below"
      current={page}
      pageSize={PAGE_SIZE}
      total={count}
      onChange={setPage}
    />
  );
  return (
    <>
      <LostDrafts request={request} />
      <h2>{t('{count} {count:configuration|configurations}', { count })}</h2>
      {pages}
      {changes.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE).map((change) => (
        <ChangeCard
          key={placeOf(change)}
          request={request}
          change={change}
          onEdit={() => setState({ edit: placeOf(change) })}
        />
      ))}
      {pages}
      {edited && request.operations.includes('REVISE') && (
        <ChangeDialog request={request} change={edited} onClose={() => setState({ edit: '' })} />
      )}
    </>
  );
}
