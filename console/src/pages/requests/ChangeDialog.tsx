import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Alert, App, Button, Spin } from 'antd';
import { readStored } from '../../api/configs';
import { requestSubject, reviseRequest, type Change, type ChangeRequest, type Edit } from '../../api/review';
import type { ConfigDetail, ConfigFields } from '../../api/types';
import { NO_DIGEST } from '../../api/versions';
import { setDraft, useDraft } from '../../app/drafts';
import { useSeen } from '../../components/changes/useSeen';
import { Dialog } from '../../components/actions/Dialog';
import { Failure } from '../../components/status/Failure';
import { Masked } from '../../components/Masked';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { clock } from '../../components/time/time';
import { CodeEditor } from '../../editor/CodeEditor';
import { ConflictView } from '../../editor/ConflictView';
import { DiffView } from '../../editor/DiffView';
import { useTranslation } from '../../i18n';
import { FieldChanges } from '../configs/FieldChanges';
import { differing, fieldsOf } from '../configs/fields';
import { Refusal } from './Refusal';
import { RevisionWarning } from './RevisionWarning';
import { useAttempt } from './useAttempt';

const NOTHING = { content: '', type: 'text', desc: '', appName: '', configTags: '', md5: '' };

/** Returns the fields that others have changed since, and that the change leaves alone. */
function adopted(change: Change, now: ConfigFields) {
  const before = change.before ?? NOTHING;
  const after = change.after ?? NOTHING;
  const theirs = Object.entries(differing(before, now));
  const ours = differing(before, after);
  return Object.fromEntries(theirs.filter(([name]) => !(name in ours)));
}

interface Props {
  request: ChangeRequest;
  change: Change;
  onClose: () => void;
}

/** Edits what a request proposes for a configuration, after joining it with what others have published. */
export function ChangeDialog({ request, change, onClose }: Props) {
  const { t } = useTranslation();
  const { message } = App.useApp();
  const queries = useQueryClient();
  const attempt = useAttempt();
  const { groupName, dataId, before, after, outdated } = change;
  const place = { namespaceId: request.namespaceId, groupName, dataId };
  const draftKey = { ...place, request: request.id };
  const draft = useDraft(draftKey);
  const config = useQuery({
    queryKey: ['configs', 'current', place],
    queryFn: () => readStored(place),
    gcTime: 0,
  });
  const current = config.data?.current;
  const [, saveRequest] = useSeen(request, requestSubject(request));

  const now = current ? { ...fieldsOf(current), md5: current.md5 } : NOTHING;
  const base = draft?.base ?? before ?? NOTHING;
  const content = draft?.edits.content ?? after?.content ?? '';
  const needsJoin = after !== undefined && Boolean(current) && now.content !== base.content;
  const canSave = current !== undefined && !needsJoin && (outdated || content !== after?.content);
  const type = (text: string) => {
    const isUndone = !outdated && text === after?.content;
    setDraft(draftKey, isUndone ? undefined : { base: now, edits: { content: text } });
  };

  const save = async () => {
    if (!canSave) return;
    const wanted = after ? { ...(current && adopted(change, fieldsOf(current))), content } : { remove: true as const };
    const edit: Edit = { groupName, dataId, baseDigest: config.data?.digest ?? NO_DIGEST, ...wanted };
    await attempt.run(async () => {
      await saveRequest((seen) => reviseRequest(seen, { changes: [edit] }, attempt.force));
      await queries.invalidateQueries({ queryKey: ['requests'] });
      setDraft(draftKey, undefined);
      void message.success(t('Saved'));
      onClose();
    });
  };
  const discard = () => {
    setDraft(draftKey, undefined);
    onClose();
  };

  const name = plain(dataId);
  return (
    <Dialog
      width={1100}
      className="change-dialog"
      // Escape is the way out of the editor.
      keyboard={after === undefined || needsJoin}
      title={
        <InNamespace>
          {outdated ? t('Bring {name} up to date', { name }) : t('Edit {name} in the request', { name })}
        </InNamespace>
      }
      okText={t('Save in the request')}
      okButtonProps={{ disabled: !canSave, loading: attempt.isBusy }}
      cancelText={t('Close')}
      footer={(buttons) => (
        <>
          {draft && <Button onClick={discard}>{t('Discard')}</Button>}
          {buttons}
        </>
      )}
      onOk={save}
      onCancel={onClose}
    >
      <RevisionWarning request={request} />
      {current === undefined ? (
        config.isError ? (
          <Failure error={config.error} retry={() => void config.refetch()} />
        ) : (
          <Spin className="page-spin" delay={250} />
        )
      ) : (
        <>
          {outdated && <ChangedSince change={change} current={current} />}
          {outdated && after && <h2>{needsJoin ? t('Join it with your change') : t('What you propose now')}</h2>}
          {needsJoin && (
            <Masked names={{ groupName, dataId }}>
              <ConflictView base={base.content} theirs={now.content} ours={content} onMerged={type} />
            </Masked>
          )}
          {after && !needsJoin && (
            <Masked names={{ groupName, dataId }}>
              <CodeEditor
                value={content}
                format={after.type}
                label={t('Content')}
                onChange={type}
                onSave={() => void save()}
              />
            </Masked>
          )}
          {!after && current && <p>{t('If you save, the request deletes this newer version.')}</p>}
        </>
      )}
      <Refusal attempt={attempt} />
    </Dialog>
  );
}

/** Shows what others have done to the configuration since the change was saved. */
function ChangedSince({ change, current }: { change: Change; current: ConfigDetail | null }) {
  const { t } = useTranslation();
  const { before, after } = change;
  if (!current) {
    const title = after
      ? t('It was deleted meanwhile. If you save, the request creates it again.')
      : t('It was deleted meanwhile. If you save, it is taken out of the request.');
    return <Alert type="warning" showIcon title={title} />;
  }
  return (
    <>
      <h2>
        {t('Published meanwhile')}{' '}
        <span className="muted">
          {[clock(current.modifyTime), plain(current.modifyUser)].filter(Boolean).join(' · ')}
        </span>
      </h2>
      {before?.md5 !== current.md5 && (
        <Masked names={change}>
          <DiffView
            before={before?.content ?? ''}
            after={current.content}
            format={current.type}
            captions={[t('When you began'), t('Published now')]}
          />
        </Masked>
      )}
      <FieldChanges before={before ?? null} after={fieldsOf(current)} />
    </>
  );
}
