import { Form, Input } from 'antd';
import type { ReactNode } from 'react';
import { useTypedText } from '../../app/drafts';
import { FormDialog } from '../../components/forms/FormDialog';
import { InNamespace } from '../../components/NamespaceTag';
import { useTranslation, type Text } from '../../i18n';
import { TEXT_MAX } from './texts';

interface Props {
  /** Name under which the text is kept until it is sent. */
  draft: string;
  initial?: string;
  title: string;
  label: Text;
  button: Text;
  done: Text;
  change: (text: string) => Promise<unknown>;
  onClose: () => void;
  children: ReactNode;
}

/** Dialog for a step of a request that comes with a text. */
export function TextDialog({ draft, initial = '', title, label, change, children, ...rest }: Props) {
  const { t } = useTranslation();
  const [typed, setTyped] = useTypedText(draft);
  return (
    <FormDialog<{ text: string }>
      {...rest}
      title={<InNamespace>{title}</InNamespace>}
      initialValues={{ text: typed || initial }}
      change={({ text }) => change(text.trim()).then(() => setTyped(''))}
    >
      {children}
      <Form.Item name="text" label={t(label)} rules={[{ max: TEXT_MAX }]}>
        <Input.TextArea autoFocus rows={3} onChange={({ target }) => setTyped(target.value)} />
      </Form.Item>
    </FormDialog>
  );
}
