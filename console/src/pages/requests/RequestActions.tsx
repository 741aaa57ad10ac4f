import { Button } from 'antd';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import {
  approve,
  publishRequest,
  reject,
  requestSubject,
  reviseRequest,
  rollBack,
  withdraw,
  type Change,
  type ChangeRequest,
  type Operation,
} from '../../api/review';
import { unlessChanged } from '../../api/versions';
import { needsApproval, useScope } from '../../app/session';
import { requestPath } from '../../components/navigation/paths';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation } from '../../i18n';
import { AffectedList, effectOf } from './AffectedList';
import { PublishAllDialog } from './PublishAllDialog';
import { hasNewContent, ReleaseDialog } from './ReleaseDialog';
import { RevisionWarning } from './RevisionWarning';
import { TextDialog } from './TextDialog';

type Kind = 'approve' | 'reject' | 'note' | 'gray' | 'all';

const affected = (changes: Change[]) => changes.map((one) => ({ ...one, effect: effectOf(one) }));

const reversed = ({ before, after, ...rest }: Change): Change => ({
  ...rest,
  ...(after && { before: after }),
  ...(before && { after: before }),
});

/** The buttons for what the server lets the user do with a request. */
export function RequestActions({ request }: { request: ChangeRequest }) {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const confirm = useConfirm();
  const isReviewed = needsApproval(useScope(), request.namespaceId);
  // A dialog keeps the revision that was on the page when it opened.
  const [dialog, setDialog] = useState<{ kind: Kind; shown: ChangeRequest } | null>(null);
  const opens = (kind: Kind) => () => setDialog({ kind, shown: request });
  const close = () => setDialog(null);
  const subject = requestSubject(request);
  const save = (open: { kind: Kind; shown: ChangeRequest }, write: (seen: ChangeRequest) => Promise<unknown>) =>
    unlessChanged(subject, open.shown, write, (shown) => setDialog({ ...open, shown }));
  const { id, changes, gray } = request;
  const may = (operation: Operation) => request.operations.includes(operation);
  const isOutdated = changes.some((one) => one.outdated);
  const grayEnds = gray !== undefined && <p>{t('Its gray release ends.')}</p>;

  const publication = (shown: ChangeRequest) => (
    <>
      <p>{t('All of it is published, or nothing. It can be rolled back as a whole.')}</p>
      <AffectedList configs={affected(shown.changes)} />
      {grayEnds}
    </>
  );
  const askPublish = () =>
    confirm({
      title: t('Publish request #{id} to all clients?', { id }),
      effect: publication(request),
      button: 'Publish',
      isDangerous: false,
      done: 'Published',
      change: () => publishRequest(request),
    });
  const askWithdraw = () =>
    confirm({
      title: t('Withdraw request #{id}?', { id }),
      effect: (
        <>
          <p>{t('It is closed without being published, and cannot be opened again.')}</p>
          {grayEnds}
        </>
      ),
      button: 'Withdraw',
      done: 'Withdrawn',
      change: () => unlessChanged(subject, request, withdraw),
    });
  const askRollBack = () =>
    confirm({
      title: t('Roll back request #{id}?', { id }),
      effect: (
        <>
          <p>
            {isReviewed
              ? t(
                  'This namespace is protected, so this makes a new request that undoes it. Nothing changes until that is approved and published.',
                )
              : t('Its configurations become at once what they were before it:')}
          </p>
          <AffectedList configs={affected(changes.map(reversed))} />
        </>
      ),
      button: isReviewed ? 'Make the request' : 'Roll back',
      isDangerous: !isReviewed,
      done: isReviewed ? 'Created' : 'Rolled back',
      change: async () => navigate(requestPath(await rollBack(request))),
    });

  return (
    <>
      {may('REVISE') && <Button onClick={opens('note')}>{t('Edit the note')}</Button>}
      {may('WITHDRAW') && <Button onClick={askWithdraw}>{t('Withdraw')}</Button>}
      {may('REJECT') && (
        <Button danger onClick={opens('reject')}>
          {t('Reject')}
        </Button>
      )}
      {may('APPROVE') && (
        <Button type={may('PUBLISH') ? 'default' : 'primary'} onClick={opens('approve')}>
          {t('Approve')}
        </Button>
      )}
      {may('PUBLISH') && gray === undefined && changes.some(hasNewContent) && (
        <Button disabled={isOutdated} onClick={opens('gray')}>
          {t('Gray release …')}
        </Button>
      )}
      {may('PUBLISH') && (
        <Button type="primary" disabled={isOutdated} onClick={gray === undefined ? askPublish : opens('all')}>
          {gray === undefined ? t('Publish …') : t('Publish to all')}
        </Button>
      )}
      {may('ROLL_BACK') && (
        <Button danger onClick={askRollBack}>
          {t('Roll back …')}
        </Button>
      )}
      {dialog?.kind === 'gray' && <ReleaseDialog request={dialog.shown} onClose={close} />}
      {dialog?.kind === 'all' && (
        <PublishAllDialog request={dialog.shown} onClose={close}>
          {publication(dialog.shown)}
        </PublishAllDialog>
      )}
      {dialog?.kind === 'approve' && (
        <TextDialog
          draft={`approve ${id}`}
          title={t('Approve request #{id}', { id })}
          label="Comment (optional)"
          button="Approve"
          done="Approved"
          change={(text) => approve(dialog.shown, text)}
          onClose={close}
        >
          <p>
            {t('You approve revision {revision}. That does not publish it.', {
              revision: dialog.shown.revision,
            })}
          </p>
        </TextDialog>
      )}
      {dialog?.kind === 'reject' && (
        <TextDialog
          draft={`reject ${id}`}
          title={t('Reject request #{id}', { id })}
          label="Reason"
          button="Reject"
          done="Rejected"
          change={(text) => save(dialog, (seen) => reject(seen, text))}
          onClose={close}
        >
          <p>{t('Its author can edit it, and so ask for a new review.')}</p>
          {grayEnds}
        </TextDialog>
      )}
      {dialog?.kind === 'note' && (
        <TextDialog
          draft={`note of ${id}`}
          initial={dialog.shown.note}
          title={t('Edit the note')}
          label="Note"
          button="Save"
          done="Saved"
          change={(note) => save(dialog, (seen) => reviseRequest(seen, { note, changes: [] }))}
          onClose={close}
        >
          <RevisionWarning request={request} />
        </TextDialog>
      )}
    </>
  );
}
