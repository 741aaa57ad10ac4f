import { Alert, Button } from 'antd';
import type { ChangeRequest } from '../../api/review';
import { draftOf, setDraft, useDraftKeys } from '../../app/drafts';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { placeOf } from './places';

/** Shows what was typed for changes that can no longer be edited, so that it can be copied. */
export function LostDrafts({ request }: { request: ChangeRequest }) {
  const { t } = useTranslation();
  const editable = new Set(request.operations.includes('REVISE') ? request.changes.map(placeOf) : []);
  return useDraftKeys()
    .filter((key) => key.request === request.id && !editable.has(placeOf(key)))
    .map((key) => (
      <Alert
        key={placeOf(key)}
        type="warning"
        showIcon
        className="gap-below compact"
        title={t('Your draft of {name} can no longer be saved in this request.', {
          name: plain(key.dataId),
        })}
        description={
          <pre className="lost-draft" tabIndex={0}>
            {draftOf(key)?.edits.content}
          </pre>
        }
        action={<Button onClick={() => setDraft(key, undefined)}>{t('Discard')}</Button>}
      />
    ));
}
