import { MergeView, unifiedMergeView } from '@codemirror/merge';
import { EditorState, type Extension } from '@codemirror/state';
import { lineNumbers } from '@codemirror/view';
import { Button } from 'antd';
import { EditorView } from 'codemirror';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useTranslation } from '../i18n';
import { highlighting } from './formats';
import { lineEndName } from './lineEnds';
import { phrases } from './phrases';
import { look } from './view';

interface Props {
  before: string;
  after: string;
  format: string;
  /** Captions of the two texts. */
  captions: [before: string, after: string];
  /** Called with a line of the second text whose number was clicked. */
  onLine?: ((line: number) => void) | undefined;
}

const NARROW_PIXELS = 640;

/** Shows the differences of two texts: side by side, or in one column where there is no room. */
export function DiffView({ before, after, format, captions, onLine }: Props) {
  const { t, language } = useTranslation();
  const parent = useRef<HTMLDivElement>(null);
  const [isWhole, setWhole] = useState(false);
  const [beforeCaption, afterCaption] = captions;
  const chooseLine = useEffectEvent((line: number) => onLine?.(line));

  useEffect(() => {
    if (!parent.current) return undefined;
    const shared: Extension[] = [
      look,
      phrases(language),
      highlighting(format),
      EditorState.readOnly.of(true),
      EditorView.editable.of(false),
      EditorView.lineWrapping,
    ];
    const named = (label: string) => EditorView.contentAttributes.of({ 'aria-label': label });
    const click = ({ state }: EditorView, { from }: { from: number }) => {
      chooseLine(state.doc.lineAt(from).number);
      return true;
    };
    const ofBefore = [lineNumbers(), named(beforeCaption), shared];
    const ofAfter = [lineNumbers({ domEventHandlers: { click } }), named(afterCaption), shared];
    const folds = isWhole ? {} : { collapseUnchanged: { margin: 3, minSize: 6 } };
    const unified = () => unifiedMergeView({ original: before, mergeControls: false, ...folds });
    const view =
      parent.current.clientWidth < NARROW_PIXELS
        ? new EditorView({
            parent: parent.current,
            doc: after,
            extensions: [ofAfter, unified()],
          })
        : new MergeView({
            parent: parent.current,
            a: { doc: before, extensions: ofBefore },
            b: { doc: after, extensions: ofAfter },
            ...folds,
          });
    return () => view.destroy();
  }, [before, after, format, language, beforeCaption, afterCaption, isWhole]);

  const [from, to] = [lineEndName(before), lineEndName(after)];
  const haveLines = /[\r\n]/.test(before) && /[\r\n]/.test(after);
  return (
    <>
      <div className="diff-captions">
        <span>− {beforeCaption}</span>
        <span>+ {afterCaption}</span>
        <Button className="unfold" size="small" onClick={() => setWhole(!isWhole)}>
          {isWhole ? t('Fold unchanged lines') : t('Show unchanged lines')}
        </Button>
      </div>
      <div className={`editor diff ${onLine ? 'commentable' : ''}`} ref={parent} tabIndex={0} />
      {haveLines && from !== to && (
        <p className="problem">{t('The line ends change from {from} to {to}.', { from, to })}</p>
      )}
    </>
  );
}
