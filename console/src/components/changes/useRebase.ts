import type { FormInstance } from 'antd';
import { useEffect, useRef } from 'react';
import { rebase } from './rebase';

/** Moves a form to new initial values, and keeps what the user has typed. */
export function useRebase<T>(form: FormInstance<T>, initialValues: object): void {
  const before = useRef(initialValues);
  useEffect(() => {
    if (JSON.stringify(before.current) === JSON.stringify(initialValues)) return;
    const typed = form.getFieldsValue(true) as Record<string, unknown>;
    form.setFieldsValue(rebase({ ...before.current }, { ...initialValues }, typed) as never);
    before.current = initialValues;
  }, [form, initialValues]);
}
