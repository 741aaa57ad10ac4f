import { useQuery } from '@tanstack/react-query';
import { Checkbox, Spin } from 'antd';
import { useState } from 'react';
import { createRequest } from '../../api/review';
import { planRollback } from '../../api/rollback';
import { unlessChanged, type Subject } from '../../api/versions';
import { isSecret } from '../../app/secrets';
import { Dialog } from '../../components/actions/Dialog';
import { Failure } from '../../components/status/Failure';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { TimeField } from '../../components/time/TimeField';
import { useTranslation } from '../../i18n';
import { placeOf } from '../requests/places';
import { RequestChoice } from '../requests/RequestChoice';
import { useProposal } from '../requests/useProposal';
import type { Origin } from './GoBack';
import { PlanView } from './PlanView';

/** Shows how a namespace differs from its state before a change, and restores that state. */
export function RollbackDialog({ origin, onClose }: { origin: Origin; onClose: () => void }) {
  const { t } = useTranslation();
  const { namespaceId } = origin;
  const [at, setAt] = useState(origin.at);
  const [isOfUser, setOfUser] = useState(false);
  const [isSingle, setSingle] = useState(false);
  const to = new Date(at).toISOString();
  const query = {
    namespaceId,
    ...(at === origin.at && origin.entry !== undefined ? { toEntry: origin.entry } : { to }),
    ...(isOfUser && { user: origin.user }),
    ...(isSingle && { groupName: origin.groupName, dataIds: origin.dataId }),
  };
  const plan = useQuery({
    queryKey: ['rollback', query],
    queryFn: () => planRollback(query),
    enabled: at > 0,
    // The plan must not change while the user reads it.
    staleTime: 'static',
    gcTime: 0,
  });
  const proposal = useProposal(namespaceId);
  const edits = plan.data?.changes.map((one) => one.edit) ?? [];
  // The default note is stored, and all users see the same note.
  const store = () =>
    createRequest({ namespaceId, publish: proposal.isDirect }, proposal.note || `Roll back to ${to}`, edits);
  const subject: Subject<typeof plan.data> = {
    read: async () => (await plan.refetch()).data,
    describe: (one) =>
      Object.fromEntries(
        one?.changes.map((step) => [placeOf(step), isSecret(step) ? '***' : step.before?.content]) ?? [],
      ),
  };
  const send = async () => {
    if (await proposal.open(() => unlessChanged(subject, plan.data, store))) onClose();
  };

  return (
    <Dialog
      width={900}
      title={<InNamespace id={namespaceId}>{t('Go back in')}</InNamespace>}
      okText={t(proposal.button ?? 'Go back now')}
      okButtonProps={{
        loading: proposal.isBusy,
        disabled: edits.length === 0 || plan.isFetching || plan.isError,
        danger: proposal.isDirect,
      }}
      onOk={send}
      onCancel={onClose}
    >
      <div className="filters">
        <TimeField label={t('Undo the changes since')} value={at} onChange={setAt} />
        <Checkbox checked={isSingle} onChange={({ target }) => setSingle(target.checked)}>
          {t('Only {name}', { name: plain(placeOf(origin)) })}
        </Checkbox>
        {origin.user !== '' && (
          <Checkbox checked={isOfUser} onChange={({ target }) => setOfUser(target.checked)}>
            {t('Only configurations that {user} has changed', { user: plain(t.user(origin.user)) })}
          </Checkbox>
        )}
      </div>
      {plan.isLoading && <Spin />}
      {plan.error && <Failure error={plan.error} retry={() => void plan.refetch()} />}
      {plan.data && <PlanView plan={plan.data} />}
      <RequestChoice proposal={proposal} now="Publish now" alwaysNoted />
    </Dialog>
  );
}
