import { Alert, Button, Tag } from 'antd';
import { useState } from 'react';
import { requestSubject, reviseRequest, type Change, type ChangeRequest } from '../../api/review';
import { unlessChanged } from '../../api/versions';
import { setDraft, useDraft, useTypedText } from '../../app/drafts';
import { Masked } from '../../components/Masked';
import { Name } from '../../components/Name';
import { configPath } from '../../components/navigation/paths';
import { plain } from '../../components/text';
import { useConfirm } from '../../components/actions/useConfirm';
import { DiffView } from '../../editor/DiffView';
import { useTranslation } from '../../i18n';
import { FieldChanges } from '../configs/FieldChanges';
import { effectOf, EffectTag } from './AffectedList';
import { commentDraft, CommentBox } from './CommentBox';
import { placeOf } from './places';
import { RevisionWarning } from './RevisionWarning';
import { Timeline } from './Timeline';

interface Props {
  request: ChangeRequest;
  change: Change;
  onEdit: () => void;
}

/** The change of one configuration, with the comments on it. */
export function ChangeCard({ request, change, onEdit }: Props) {
  const { t } = useTranslation();
  const confirm = useConfirm();
  const { id, namespaceId, operations } = request;
  const { groupName, dataId, before, after, outdated, problem } = change;
  const place = placeOf(change);
  const draftKey = { namespaceId, groupName, dataId, request: id };
  const hasDraft = useDraft(draftKey) !== undefined;
  const [unsent] = useTypedText(commentDraft(id, place));
  const [isCommenting, setCommenting] = useState(unsent !== '');
  const [line, setLine] = useState('');
  const mayComment = operations.includes('COMMENT');
  const mayRevise = operations.includes('REVISE');
  const commentOn = (number: number | null) => {
    setLine(String(number ?? ''));
    setCommenting(true);
  };

  const askTakeOut = () =>
    confirm({
      title: t('Take {name} out of the request?', { name: plain(dataId) }),
      effect: (
        <>
          <p>{t('The configuration stays as it is, and what was proposed for it is lost.')}</p>
          <RevisionWarning request={request} />
        </>
      ),
      button: 'Take out',
      done: 'Saved',
      change: async () => {
        await unlessChanged(requestSubject(request), request, () =>
          reviseRequest(request, { changes: [{ groupName, dataId, keep: true }] }),
        );
        setDraft(draftKey, undefined);
      },
    });

  return (
    <section className="card change" aria-label={plain(place)}>
      <header>
        <EffectTag effect={effectOf(change)} />
        <Name text={dataId} to={configPath(draftKey)} />
        <span className="muted breaking">{plain(groupName)}</span>
        {outdated && <Tag color="orange">{t('Outdated')}</Tag>}
        {hasDraft && <Tag>{t('Not saved yet')}</Tag>}
        <span className="actions">
          {mayComment && <Button onClick={() => commentOn(null)}>{t('Comment')}</Button>}
          {mayRevise && request.changeCount > 1 && <Button onClick={askTakeOut}>{t('Take out')}</Button>}
          {mayRevise && (outdated || after) && (
            <Button type={outdated ? 'primary' : 'default'} onClick={onEdit}>
              {outdated ? t('Bring up to date') : t('Edit')}
            </Button>
          )}
        </span>
      </header>
      {problem && (
        <Alert
          type="warning"
          showIcon
          className="overtaken"
          title={t('This is not valid {format}: line {line}, column {column}: {problem}', {
            ...problem,
            problem: plain(t.field(problem, 'reason')),
          })}
        />
      )}
      {after && <FieldChanges before={before ?? null} after={after} />}
      {before?.md5 === after?.md5 ? (
        <div className="card-body muted">{t('The content stays as it is.')}</div>
      ) : (
        <Masked names={{ groupName, dataId }}>
          <DiffView
            before={before?.content ?? ''}
            after={after?.content ?? ''}
            format={(after ?? before)?.type ?? 'text'}
            captions={[t('Before'), mayComment && after ? t('After (click a line number to comment)') : t('After')]}
            onLine={mayComment && after ? commentOn : undefined}
          />
        </Masked>
      )}
      <div className="discussion">
        <Timeline request={request} only={place} />
        {isCommenting && (
          <CommentBox
            id={id}
            place={place}
            line={{ value: line, onChange: setLine }}
            onClose={() => setCommenting(false)}
          />
        )}
      </div>
    </section>
  );
}
