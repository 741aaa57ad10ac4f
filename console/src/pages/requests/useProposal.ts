import { useQuery, useQueryClient } from '@tanstack/react-query';
import { App } from 'antd';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import {
  createRequest,
  listRequests,
  readRequest,
  reviseRequest,
  type ConfigName,
  type Edit,
  type RequestSummary,
} from '../../api/review';
import { useTypedText } from '../../app/drafts';
import { needsApproval, useScope } from '../../app/session';
import { requestPath } from '../../components/navigation/paths';
import { useTranslation, type Text } from '../../i18n';
import { placeOf } from './places';
import { useAttempt } from './useAttempt';

/** How a change is made: at once, in a new request, or in an open request of the user. */
export type Way = 'now' | 'new' | 'join';

const BUTTONS: Record<Way, Text | undefined> = {
  now: undefined,
  new: 'Make the request',
  join: 'Add to the request',
};

export type Proposal = ReturnType<typeof useProposal>;

/**
 * State of a dialog whose change may become a request. Where the user needs an approval, it always
 * does.
 *
 * @param names the configurations that change; absent if the change cannot join another request
 */
export function useProposal(namespaceId: string, names?: ConfigName[]) {
  const { t } = useTranslation();
  const { message } = App.useApp();
  const queries = useQueryClient();
  const navigate = useNavigate();
  const isReviewed = needsApproval(useScope(), namespaceId);
  const attempt = useAttempt();
  const [chosen, setWay] = useState<Way>('now');
  const [joinedId, setJoinedId] = useState<number>();
  const [note, setNote] = useTypedText(`note ${namespaceId} ${names?.[0]?.dataId ?? ''}`);

  const listed = useQuery({
    queryKey: ['requests', 'list', namespaceId],
    queryFn: () => listRequests({ namespaceId }),
    enabled: names !== undefined,
  });
  const mine = (names && listed.data?.filter((one) => one.operations.includes('REVISE'))) ?? [];
  const joined = mine.find((one) => one.id === joinedId) ?? mine[0];
  const isImpossible = chosen === 'now' ? isReviewed : chosen === 'join' && !joined;
  const way = isImpossible ? 'new' : chosen;

  const joinedChanges = useQuery({
    queryKey: ['requests', 'one', joined?.id],
    queryFn: () => readRequest(joined?.id ?? 0),
    enabled: way === 'join',
  }).data?.changes;
  const taken = new Set(joinedChanges?.map(placeOf));

  /** Stores a request and opens its page. Returns whether that has worked. */
  const open = (store: () => Promise<RequestSummary | null | undefined>) =>
    attempt.run(async () => {
      const request = await store();
      setNote('');
      await queries.invalidateQueries({ queryKey: ['requests'] });
      if (request) await navigate(requestPath(request));
      else void message.info(t('Nothing differed, so nothing was published.'));
    });

  /** With the way `now`, the request is published at once. */
  const store = (changes: Edit[]) => {
    const { force } = attempt;
    return way === 'join' && joined
      ? reviseRequest(joined, { changes }, force)
      : createRequest({ namespaceId, force, publish: way === 'now' }, note, changes);
  };

  return {
    way,
    setWay,
    isDirect: way === 'now',
    isReviewed,
    /** Text of the dialog's button; absent for a direct change. */
    button: BUTTONS[way],
    note,
    setNote,
    mine,
    joined,
    setJoinedId,
    /** The configurations that the joined request changes already. */
    replaced: names?.filter((one) => taken.has(placeOf(one))) ?? [],
    attempt,
    isBusy: attempt.isBusy,
    open,
    store,
    send: (changes: Edit[]) => open(() => store(changes)),
  };
}
