import { Form, Radio } from 'antd';
import { text, type Members } from '../../api/ai';
import { useTranslation } from '../../i18n';
import { EndpointFields } from './EndpointFields';
import { JsonField } from './fields';
import { isRemote } from './serverValues';

const PROTOCOLS = ['mcp-streamable', 'mcp-sse', 'stdio'];

export function ServerFields({ server, isCopy }: { server: Members; isCopy: boolean }) {
  const { t } = useTranslation();
  const protocol = text(Form.useWatch('protocol'));
  const protocols = new Set([...PROTOCOLS, text(server['protocol']) || 'stdio']);
  return (
    <>
      <Form.Item
        name="protocol"
        label={t('Protocol')}
        extra={protocol === 'stdio' && t('A stdio server has no endpoints. Enter its command under "Other fields".')}
      >
        <Radio.Group aria-label={t('Protocol')} options={[...protocols]} />
      </Form.Item>
      {isRemote(protocol) && <EndpointFields server={server} isCopy={isCopy} />}
      <JsonField name="tools" label={t('Tools')} example={[{ name: 'forecast', inputSchema: { type: 'object' } }]} />
      <JsonField
        name="other"
        label={t('Other fields')}
        example={isRemote(protocol) ? { enabled: true } : { localServerConfig: { command: 'npx' } }}
      />
    </>
  );
}
