import { Alert, Checkbox, Col, Collapse, Form, Input, Row, Select } from 'antd';
import { listLinks, type Direction, type LinkOptions } from '../../api/links';
import { useScope } from '../../app/session';
import { labelOf } from '../../app/useAddressScope';
import { listedBy, nameRule, unusedRule } from '../../components/forms/nameRules';
import { NumberField } from '../../components/forms/NumberField';
import { SEPARATORS } from '../../components/text';
import { useTranslation, type Text } from '../../i18n';
import { DIRECTIONS } from './labels';
import { needsPassword, type Values } from './values';

interface Props {
  old: LinkOptions | null;
}

const HALF = '1 1 260px';

const SOURCES: Partial<Record<Direction, Text>> = {
  from: 'After you save, edit configurations only on the other side. The link copies them to this cluster.',
  to: 'After you save, edit configurations only in this cluster. The link copies them to the other side.',
};

/** Returns the current value of a field. It is undefined during the first rendering. */
const useField = <K extends keyof Values>(name: K) => Form.useWatch((values: Partial<Values>) => values[name]);

/** The options of a link. The common options come first, and the other options are folded. */
export function LinkFields({ old }: Props) {
  const { t } = useTranslation();
  const { namespaces } = useScope();
  const configurations = useField('configurations');
  const turned = old && configurations !== old.configurations && SOURCES[configurations ?? 'none'];
  const options = (directions: Direction[]) => directions.map((value) => ({ value, label: t(DIRECTIONS[value]) }));
  return (
    <>
      <Row gutter={16}>
        {!old && (
          <Col flex="1 1 160px">
            <Form.Item
              name="name"
              label={t('Name')}
              rules={[{ required: true, whitespace: true }, nameRule('link', t), unusedRule(listedBy(listLinks), t)]}
              extra={t('Copies show this name as their origin.')}
            >
              <Input autoFocus autoComplete="off" placeholder="old" />
            </Form.Item>
          </Col>
        )}
        <Col flex="3 1 300px">
          <Form.Item
            name="to"
            label={t('Addresses of the other side')}
            rules={[{ required: true, whitespace: true }]}
            extra={t('Enter HOST:PORT or a URL for each node, separated by commas.')}
          >
            <Input autoComplete="off" spellCheck={false} placeholder="10.0.0.5:8848" />
          </Form.Item>
        </Col>
      </Row>
      <Login old={old} />
      <Row gutter={16}>
        <Col flex={HALF}>
          <Form.Item name="instances" label={t('Instances')}>
            <Select options={options(['both', 'from', 'to', 'none'])} />
          </Form.Item>
        </Col>
        <Col flex={HALF}>
          <Form.Item name="configurations" label={t('Configurations')}>
            <Select options={options(['from', 'to', 'none'])} />
          </Form.Item>
        </Col>
      </Row>
      {turned && <Alert className="gap-below" type="warning" showIcon title={t(turned)} />}
      <Form.Item
        name="namespaces"
        label={t('Namespaces')}
        extra={t('You can also type the ID of a namespace that exists only on the other side.')}
      >
        <Select
          mode="tags"
          placeholder={t('All namespaces')}
          tokenSeparators={SEPARATORS}
          options={namespaces.map(({ namespace: id }) => ({
            value: id || 'public',
            label: labelOf(namespaces, id),
          }))}
        />
      </Form.Item>
      <Collapse size="small" items={[{ key: 'more', label: t('More options'), children: <RareFields old={old} /> }]} />
    </>
  );
}

function Login({ old }: Props) {
  const { t } = useTranslation();
  const user = useField('user') ?? '';
  const isNeeded = needsPassword(old, useField('to') ?? '', user);
  const hasUser = user.trim() !== '';
  const isKept = hasUser && !isNeeded;
  return (
    <Row gutter={16}>
      <Col flex={HALF}>
        <Form.Item
          name="user"
          label={t('User on the other side')}
          extra={t('Leave it empty if the other side needs no login.')}
        >
          <Input autoComplete="off" spellCheck={false} />
        </Form.Item>
      </Col>
      <Col flex={HALF}>
        <Form.Item
          name="linkPassword"
          label={t('Password')}
          required={isNeeded}
          dependencies={['to', 'user']}
          rules={[
            (form) => ({
              required: needsPassword(old, form.getFieldValue('to') as string, form.getFieldValue('user') as string),
              message: old
                ? t('A new address or user needs the password again.')
                : t('Enter the password of this user.'),
            }),
          ]}
          extra={isKept ? t('Leave it empty to keep the password.') : t('The password is never shown again.')}
        >
          <Input.Password autoComplete="new-password" disabled={!hasUser} placeholder={isKept ? t('Unchanged') : ''} />
        </Form.Item>
      </Col>
    </Row>
  );
}

/** Messages of the server name options of the command line, so the labels show those names too. */
function RareFields({ old }: Props) {
  const { t } = useTranslation();
  const removesTrust = useField('removesTrust') === true;
  const label = (text: Text, option: string) => (
    <span>
      {t(text)} <span className="note">{option}</span>
    </span>
  );
  return (
    <>
      <Form.Item
        name="services"
        label={t('Services')}
        extra={t('Enter patterns such as orders* or GROUP@@*, separated by commas.')}
      >
        <Input autoComplete="off" spellCheck={false} placeholder={t('All')} />
      </Form.Item>
      <Form.Item name="fallback" valuePropName="checked">
        <Checkbox>{t('Copy a service to a side only while that side has no healthy instance of it')}</Checkbox>
      </Form.Item>
      <Row gutter={16}>
        <Col flex={HALF}>
          <NumberField
            name="graceSeconds"
            label={t('Grace period in seconds')}
            extra={t('Copies stay this long while the other side is unreachable.')}
            range={{ min: 0, max: 86_400 }}
            isOptional
            placeholder="180"
          />
        </Col>
        <Col flex={HALF}>
          <Form.Item
            name="site"
            label={t('Name of this cluster')}
            // Only a warning, because an error in the folded part would block the form unseen.
            rules={[{ ...nameRule('link', t), warningOnly: true }]}
            extra={t('Copies on the other side show this name as their origin.')}
          >
            <Input autoComplete="off" placeholder="pharos" />
          </Form.Item>
        </Col>
      </Row>
      <Form.Item
        name="localUser"
        label={label('User in this cluster', '--local-user')}
        extra={t(
          'The link writes configurations as this user. A protected namespace needs a user with an exempt role.',
        )}
      >
        <Input autoComplete="off" spellCheck={false} />
      </Form.Item>
      <Form.Item
        name="sendSecrets"
        valuePropName="checked"
        extra={t('The other side may store these configurations unencrypted.')}
      >
        <Checkbox>{label('Also send configurations that this cluster stores encrypted', '--send-secrets')}</Checkbox>
      </Form.Item>
      <Row gutter={16}>
        <Col flex={HALF}>
          <Form.Item name="protocol" label={label('Protocol', '--protocol')}>
            <Select
              options={[
                { value: 'auto', label: t('HTTP, and gRPC if available') },
                { value: 'http', label: t('Only HTTP') },
              ]}
            />
          </Form.Item>
        </Col>
        <Col flex={HALF}>
          <NumberField
            name="grpcOffset"
            label={label('gRPC port minus HTTP port', '--grpc-offset')}
            range={{ min: -65_535, max: 65_535 }}
            isOptional
            placeholder="1000"
          />
        </Col>
      </Row>
      <Form.Item name="grpcTls" valuePropName="checked">
        <Checkbox>{label('Use TLS for gRPC', '--grpc-tls')}</Checkbox>
      </Form.Item>
      <Form.Item
        name="trust"
        label={label('Trusted certificates in PEM format', '--trust')}
        extra={
          old?.hasTrust
            ? t('Leave it empty to keep the saved certificates.')
            : t('Leave it empty to trust the usual certificate authorities.')
        }
      >
        <Input.TextArea rows={3} spellCheck={false} disabled={removesTrust} />
      </Form.Item>
      {old?.hasTrust && (
        <Form.Item name="removesTrust" valuePropName="checked">
          <Checkbox>{t('Remove the saved certificates')}</Checkbox>
        </Form.Item>
      )}
    </>
  );
}
