import { Form, Input } from 'antd';
import { useTranslation } from '../../i18n';

/** Asks for the field `password` of the form again, because a typing error would lock its user out. */
export function RepeatPassword() {
  const { t } = useTranslation();
  return (
    <Form.Item
      name="repeated"
      label={t('Type it again')}
      required
      dependencies={['password']}
      validateTrigger="onBlur"
      rules={[
        (form) => ({
          validator: (_, typed: unknown) =>
            typed === form.getFieldValue('password')
              ? Promise.resolve()
              : Promise.reject(new Error(t('The two passwords differ.'))),
        }),
      ]}
    >
      <Input.Password autoComplete="new-password" />
    </Form.Item>
  );
}
