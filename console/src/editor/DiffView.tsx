import { MergeView, unifiedMergeView } from '@codemirror/merge';
import { EditorState, type Extension } from '@codemirror/state';
import { lineNumbers } from '@codemirror/view';
import { EditorView } from 'codemirror';
import { useEffect, useRef } from 'react';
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
}

const NARROW_PIXELS = 640;

/** Shows the differences of two texts: side by side, or in one column where there is no room. */
export function DiffView({ before, after, format, captions }: Props) {
  const { t, language } = useTranslation();
  const parent = useRef<HTMLDivElement>(null);

  useEffect(() => {
    if (!parent.current) return undefined;
    const extensions: Extension[] = [
      lineNumbers(),
      look,
      phrases(language),
      highlighting(format),
      EditorState.readOnly.of(true),
      EditorView.editable.of(false),
      EditorView.lineWrapping,
    ];
    const collapse = { margin: 3, minSize: 6 };
    const unified = () =>
      unifiedMergeView({ original: before, mergeControls: false, collapseUnchanged: collapse });
    const view =
      parent.current.clientWidth < NARROW_PIXELS
        ? new EditorView({
            parent: parent.current,
            doc: after,
            extensions: [...extensions, unified()],
          })
        : new MergeView({
            parent: parent.current,
            a: { doc: before, extensions },
            b: { doc: after, extensions },
            collapseUnchanged: collapse,
          });
    return () => view.destroy();
  }, [before, after, format, language]);

  const [from, to] = [lineEndName(before), lineEndName(after)];
  const haveLines = /[\r\n]/.test(before) && /[\r\n]/.test(after);
  return (
    <>
      <div className="diff-captions">
        <span>− {captions[0]}</span>
        <span>+ {captions[1]}</span>
      </div>
      <div className="editor diff" ref={parent} />
      {haveLines && from !== to && (
        <p className="problem">{t('The line ends change from {from} to {to}.', { from, to })}</p>
      )}
    </>
  );
}
