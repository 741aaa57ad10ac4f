import type { FormRule } from 'antd';

/** Checks only what the user has typed. A value that a program has stored must not block other edits. */
export const ifEdited =
  (name: string, rule: Exclude<FormRule, (...parts: never[]) => unknown>): FormRule =>
  (form) =>
    form.isFieldTouched(name) ? rule : {};
