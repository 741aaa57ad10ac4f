import { Button, Input, InputNumber } from 'antd';
import { useState } from 'react';
import { comment } from '../../api/review';
import { useTypedText } from '../../app/drafts';
import { useAction } from '../../components/useAction';
import { useTranslation } from '../../i18n';
import { TEXT_MAX } from './texts';

/** Returns the name under which a comment is kept until it is sent. */
export const commentDraft = (id: number, place: string): string => `comment ${id} ${place}`;

interface Props {
  id: number;
  /** Empty for the whole request. */
  place: string;
  line?: { value: number | null; onChange: (line: number | null) => void };
  /** Absent for a box that is always there. */
  onClose?: () => void;
}

export function CommentBox({ id, place, line, onClose }: Props) {
  const { t } = useTranslation();
  const run = useAction();
  const [text, setText] = useTypedText(commentDraft(id, place));
  const [isBusy, setBusy] = useState(false);
  const label = place === '' ? t('Comment on the whole request') : t('Comment on this configuration');
  const clear = () => {
    setText('');
    onClose?.();
  };
  const send = async () => {
    if (text.trim() === '' || isBusy) return;
    setBusy(true);
    const at = line?.value ? `${place}:${line.value}` : place;
    await run(() => comment(id, text.trim(), at).then(clear), 'Sent');
    setBusy(false);
  };

  return (
    <div className="comment-box">
      <Input.TextArea
        autoFocus={onClose !== undefined}
        rows={2}
        maxLength={TEXT_MAX}
        aria-label={label}
        placeholder={label}
        value={text}
        onChange={({ target }) => setText(target.value)}
        onPressEnter={(event) => (event.ctrlKey || event.metaKey) && void send()}
      />
      <div className="actions">
        {line && <InputNumber {...line} min={1} precision={0} prefix={t('Line')} aria-label={t('Line')} />}
        {onClose && <Button onClick={clear}>{t('Discard')}</Button>}
        <Button disabled={text.trim() === ''} loading={isBusy} onClick={() => void send()}>
          {t('Send')}
        </Button>
      </div>
    </div>
  );
}
