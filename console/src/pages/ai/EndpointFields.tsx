import { Form, Input, Radio } from 'antd';
import { list, text, type Members } from '../../api/ai';
import { nameRule } from '../../components/forms/nameRules';
import { NumberField } from '../../components/forms/NumberField';
import { PORTS } from '../../components/forms/numbers';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { RequiredText } from './fields';
import { ifEdited } from './ifEdited';
import { canKeepEndpoints, ownsService } from './serverValues';

/** Asks where clients reach a remote MCP server. */
export function EndpointFields({ server, isCopy }: { server: Members; isCopy: boolean }) {
  const { t } = useTranslation();
  const source = text(Form.useWatch('source'));
  const current = list(server['backendEndpoints']).map(({ address, port }) => plain(`${text(address)}:${text(port)}`));
  const values = { addresses: current.join(', ') || t('None') };
  const warning = isCopy
    ? t('The new version gets only what you select here. The old version has: {addresses}', values)
    : t('Your choice replaces the configured endpoints. Current endpoints: {addresses}', values);
  const options = [
    canKeepEndpoints(server, isCopy) && { value: 'keep', label: t('Keep unchanged') },
    { value: 'address', label: t('Fixed address') },
    { value: 'service', label: t('Existing service') },
    (isCopy || !ownsService(server)) && { value: 'clients', label: t('Registered by clients') },
  ].filter((one) => one !== false);
  return (
    <>
      <Form.Item
        name="source"
        label={t('Endpoints')}
        rules={[{ required: true, message: t('Select the endpoints of this version.') }]}
        extra={source === 'keep' ? current.join(', ') : 'id' in server && warning}
      >
        <Radio.Group aria-label={t('Endpoints')} options={options} />
      </Form.Item>
      <div className="ai-row">
        {source !== 'keep' && (
          <Form.Item name="scheme" label={t('Transport')}>
            <Radio.Group aria-label={t('Transport')} options={['http', 'https']} />
          </Form.Item>
        )}
        {source === 'address' && (
          <>
            <RequiredText name="address" label={t('Host or IP')} rules={[ifEdited('address', nameRule('host', t))]} />
            <NumberField name="port" label={t('Port')} range={PORTS} />
          </>
        )}
        {source === 'service' && (
          <>
            <RequiredText name="serviceName" label={t('Service')} />
            <RequiredText name="groupName" label={t('Group')} />
          </>
        )}
      </div>
      <Form.Item name="path" label={t('Path')} rules={[ifEdited('path', nameRule('path', t))]}>
        <Input />
      </Form.Item>
    </>
  );
}
