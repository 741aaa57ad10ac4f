import { EditorState, type Extension } from '@codemirror/state';
import { catalogueOf, type Language } from '../i18n';

/** Translates the texts of CodeMirror itself. */
export const phrases = (language: Language): Extension => EditorState.phrases.of(catalogueOf(language).editor);
