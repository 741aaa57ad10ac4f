import { Form, Input, type FormRule, type InputProps } from 'antd';
import { useTranslation } from '../../i18n';

interface Field {
  name: string;
  label: string;
}

type TextProps = Field & InputProps & { rules?: FormRule[] };

export function RequiredText({ name, label, rules = [], ...input }: TextProps) {
  return (
    <Form.Item name={name} label={label} rules={[{ required: true, whitespace: true }, ...rules]}>
      <Input variant={input.readOnly ? 'filled' : 'outlined'} {...input} />
    </Form.Item>
  );
}

const isObject = (value: unknown) => value instanceof Object && !Array.isArray(value);

/** A field for JSON. The example decides whether the value is an object or a list of objects. */
export function JsonField({ name, label, example }: Field & { example: object }) {
  const { t } = useTranslation();
  const problemOf = (json: string) => {
    try {
      const value: unknown = JSON.parse(json);
      if (isObject(example)) return isObject(value) ? '' : t('Enter a JSON object.');
      return Array.isArray(value) && value.every(isObject) ? '' : t('Enter a JSON list of objects.');
    } catch (error) {
      // Browsers explain the mistake in English, and not all of them name its line.
      const { message } = error as Error;
      const line = /\bline (\d+)/.exec(message)?.[1];
      const reason = line
        ? t.instead(message, 'line {line} has a syntax error', { line })
        : t.instead(message, 'the syntax is wrong');
      return t('This is not valid JSON: {reason}', { reason });
    }
  };
  const validator = (_: unknown, json: string) => {
    const problem = json.trim() && problemOf(json);
    return problem ? Promise.reject(new Error(problem)) : Promise.resolve();
  };
  return (
    <Form.Item
      name={name}
      label={`${label} (JSON)`}
      rules={[{ validator }]}
      extra={t('Example: {json}', { json: JSON.stringify(example) })}
    >
      <Input.TextArea className="ai-json" spellCheck={false} rows={4} />
    </Form.Item>
  );
}
