import { Form, Input, type FormItemProps, type InputProps } from 'antd';
import { useTranslation } from '../../i18n';
import { numberProblem, type Range } from './numbers';

type Props = Pick<FormItemProps, 'name' | 'label' | 'extra' | 'hidden' | 'rules'> &
  Pick<InputProps, 'autoFocus' | 'placeholder'> & { range: Range; isOptional?: boolean };

/** A field whose value is the typed text. Ant Design's field for numbers would correct that text silently. */
export function NumberField({ range, isOptional = false, autoFocus, placeholder, rules = [], ...item }: Props) {
  const { t } = useTranslation();
  const validator = (_: unknown, value: string | number | undefined) => {
    const typed = String(value ?? '');
    const problem = isOptional && typed.trim() === '' ? undefined : numberProblem(typed, range, t);
    return problem === undefined ? Promise.resolve() : Promise.reject(new Error(problem));
  };
  return (
    <Form.Item {...item} required={!isOptional} rules={[{ validator }, ...rules]}>
      <Input
        className="number"
        inputMode="decimal"
        autoComplete="off"
        autoFocus={autoFocus}
        placeholder={placeholder}
      />
    </Form.Item>
  );
}
