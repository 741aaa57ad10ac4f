import { indentWithTab } from '@codemirror/commands';
import { lintGutter, linter } from '@codemirror/lint';
import { Compartment, EditorState, Transaction } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import { basicSetup, EditorView } from 'codemirror';
import { useEffect, useRef } from 'react';
import { useTranslation } from '../i18n';
import { highlighting } from './formats';
import { applyChanges, lineEndName, withLineFeeds, type Change } from './lineEnds';
import { phrases } from './phrases';
import { describe, findProblems } from './problems';
import { look } from './view';

interface Props {
  value: string;
  format: string;
  label: string;
  /** Without it the text cannot be changed. */
  onChange?: ((value: string) => void) | undefined;
  /** Line to show and select at first. */
  line?: number;
  /** Called by Ctrl+S. */
  onSave?: (() => void) | undefined;
}

/** Editor with highlighting and validation. */
export function CodeEditor({ value, format, label, line = 0, onChange, onSave }: Props) {
  const { t, language: spoken } = useTranslation();
  const parent = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const language = useRef(new Compartment());
  const events = useRef({ onChange, onSave });
  /** The text in the editor, with its own line ends. */
  const text = useRef('');
  const isReadOnly = onChange === undefined;
  useEffect(() => {
    events.current = { onChange, onSave };
  });

  useEffect(() => {
    if (!parent.current) return undefined;
    const save = () => {
      events.current.onSave?.();
      return true;
    };
    const editor = new EditorView({
      parent: parent.current,
      extensions: [
        keymap.of([{ key: 'Mod-s', run: save }]),
        basicSetup,
        keymap.of([indentWithTab]),
        look,
        phrases(spoken),
        language.current.of([]),
        EditorState.readOnly.of(isReadOnly),
        EditorView.contentAttributes.of({ 'aria-label': label, 'aria-describedby': 'editor-hint' }),
        EditorView.updateListener.of((update) => {
          if (!update.docChanged || update.transactions.some((one) => one.annotation(Transaction.remote))) return;
          const changes: Change[] = [];
          update.changes.iterChanges((from, to, _from, _to, inserted) => {
            changes.push({ from, to, insert: inserted.toString() });
          });
          text.current = applyChanges(text.current, changes);
          events.current.onChange?.(text.current);
        }),
      ],
    });
    view.current = editor;
    return () => {
      view.current = null;
      editor.destroy();
    };
  }, [isReadOnly, label, spoken]);

  useEffect(() => {
    const problemsIn = ({ state }: EditorView) =>
      findProblems(format, state.doc.toString()).map((one) => ({ ...one, message: describe(one, t) }));
    const check = linter(problemsIn, { delay: 400 });
    view.current?.dispatch({
      effects: language.current.reconfigure([highlighting(format), check, lintGutter()]),
    });
  }, [format, isReadOnly, label, t]);

  useEffect(() => {
    const editor = view.current;
    const shown = withLineFeeds(value);
    text.current = value;
    if (editor && editor.state.doc.toString() !== shown) {
      editor.dispatch({
        changes: { from: 0, to: editor.state.doc.length, insert: shown },
        // Undo must take back only the user's own typing, and never a colleague's publication.
        annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
      });
    }
  }, [value, isReadOnly, label, spoken]);

  useEffect(() => {
    const editor = view.current;
    if (!editor || line < 1 || line > editor.state.doc.lines) return;
    const { from, to } = editor.state.doc.line(line);
    editor.dispatch({
      selection: { anchor: from, head: to },
      effects: EditorView.scrollIntoView(from, { y: 'center' }),
    });
  }, [line]);

  return (
    <>
      <div className="editor" ref={parent} />
      {!isReadOnly && (
        <div className="editor-hint" id="editor-hint">
          {t('Esc, then Tab leaves the editor')} · {lineEndName(value)}
        </div>
      )}
    </>
  );
}
