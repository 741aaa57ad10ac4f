import { Form, type FormProps } from 'antd';
import { useId, useState, type ReactNode } from 'react';
import { useTranslation, type Text } from '../i18n';
import { Dialog } from './Dialog';
import { useAction } from './useAction';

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
  const run = useAction();
  const [isBusy, setBusy] = useState(false);
  const submit = async (values: T) => {
    setBusy(true);
    if (await run(() => change(values), done)) onClose();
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
