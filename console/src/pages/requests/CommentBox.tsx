import { Button, Input } from 'antd';
import { useState } from 'react';
import { comment } from '../../api/review';
import { useTypedText } from '../../app/drafts';
import { numberProblem } from '../../components/forms/numbers';
import { useAction } from '../../components/actions/useAction';
import { useTranslation } from '../../i18n';
import { TEXT_COUNT } from './texts';

/** Returns the name under which a comment is kept until it is sent. */
export const commentDraft = (id: number, place: string): string => `comment ${id} ${place}`;

interface Props {
  id: number;
  /** Empty for the whole request. */
  place: string;
  line?: { value: string; onChange: (line: string) => void };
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
  const typedLine = line?.value.trim() ?? '';
  const problem = typedLine === '' ? undefined : numberProblem(typedLine, { min: 1, max: 1_000_000 }, t);
  const send = async () => {
    if (text.trim() === '' || isBusy || problem) return;
    setBusy(true);
    const at = typedLine === '' ? place : `${place}:${typedLine}`;
    await run(() => comment(id, text.trim(), at).then(clear), 'Sent');
    setBusy(false);
  };

  return (
    <div className="comment-box">
      <Input.TextArea
        autoFocus={onClose !== undefined}
        rows={2}
        count={TEXT_COUNT}
        aria-label={label}
        placeholder={label}
        value={text}
        onChange={({ target }) => setText(target.value)}
        onPressEnter={(event) => (event.ctrlKey || event.metaKey) && void send()}
      />
      <div className="actions">
        {line && (
          <Input
            className="number"
            inputMode="numeric"
            value={line.value}
            prefix={t('Line')}
            aria-label={t('Line')}
            onChange={({ target }) => line.onChange(target.value)}
          />
        )}
        {problem && <span className="problem">{problem}</span>}
        {onClose && <Button onClick={clear}>{t('Discard')}</Button>}
        <Button disabled={text.trim() === ''} loading={isBusy} onClick={() => void send()}>
          {t('Send')}
        </Button>
      </div>
    </div>
  );
}
