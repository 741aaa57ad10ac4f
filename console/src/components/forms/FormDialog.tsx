import { Form, type FormProps } from 'antd';
import type { NamePath } from 'antd/es/form/interface';
import { useId, useState, type ReactNode } from 'react';
import { ApiError } from '../../api/http';
import { useTranslation, type Text } from '../../i18n';
import { useRebase } from '../changes/useRebase';
import { Dialog } from '../actions/Dialog';
import { explain } from '../status/Failure';
import { useAction } from '../actions/useAction';

interface Props<T> {
  title: ReactNode;
  button: Text;
  /** Message after the change. */
  done: Text;
  change: (values: T) => Promise<unknown>;
  onClose: () => void;
  initialValues?: FormProps<T>['initialValues'];
  width?: number;
  children: ReactNode;
}

/** Dialog with a form; it stays open until the change has succeeded. */
export function FormDialog<T>({
  title,
  button,
  done,
  change,
  onClose,
  initialValues = {},
  width = 520,
  children,
}: Props<T>) {
  const { t } = useTranslation();
  const name = useId();
  const [form] = Form.useForm<T>();
  useRebase(form, initialValues);
  const run = useAction();
  const [isBusy, setBusy] = useState(false);
  /** Shows a refusal below the field that the server names, if the form has that field. */
  const showAtField = (error: unknown) => {
    const coded = error instanceof ApiError ? error.coded : undefined;
    const field = String(coded?.code === 'invalid' ? coded.values['field'] : '') as NamePath<T>;
    if (!form.getFieldInstance(field)) return false;
    form.setFields([{ name: field, errors: [explain(error, t)] }]);
    form.focusField(field);
    return true;
  };
  const submit = async (values: T) => {
    setBusy(true);
    if (await run(() => change(values), done, showAtField)) onClose();
    else setBusy(false);
  };
  return (
    <Dialog
      title={title}
      width={width}
      okText={t(button)}
      // The button belongs to the form, so that Enter in a field presses it.
      okButtonProps={{ htmlType: 'submit', form: name, loading: isBusy }}
      onCancel={onClose}
    >
      <Form<T>
        form={form}
        name={name}
        layout="vertical"
        initialValues={initialValues}
        scrollToFirstError={{ block: 'center', focus: true }}
        onFinish={submit}
      >
        {children}
      </Form>
    </Dialog>
  );
}
