import { Form, Radio } from 'antd';
import { nameRule } from '../../components/forms/nameRules';
import { useTranslation } from '../../i18n';
import { JsonField, RequiredText } from './fields';
import { ifEdited } from './ifEdited';

export function AgentFields() {
  const { t } = useTranslation();
  return (
    <>
      <RequiredText name="url" label="URL" rules={[ifEdited('url', nameRule('endpointUrl', t))]} />
      <div className="ai-row">
        <RequiredText name="transport" label={t('Transport')} />
        <RequiredText name="protocolVersion" label={t('A2A protocol version')} />
      </div>
      <Form.Item
        name="registrationType"
        label={t('Endpoints')}
        extra={t('Clients register their endpoints separately for each version.')}
      >
        <Radio.Group
          aria-label={t('Endpoints')}
          options={[
            { value: 'URL', label: t('Addresses in this form') },
            { value: 'SERVICE', label: t('Registered by clients') },
          ]}
        />
      </Form.Item>
      <JsonField name="skills" label={t('Skills')} example={[{ id: 'route', name: 'Route' }]} />
      <JsonField
        name="interfaces"
        label={t('More addresses')}
        example={[{ url: 'http://10.0.0.8:9090', protocolBinding: 'GRPC' }]}
      />
      <JsonField name="other" label={t('Other fields')} example={{ capabilities: { streaming: true } }} />
    </>
  );
}
