import { Checkbox, Col, Form, Input, Row, Select } from 'antd';
import { orNew } from '../../api/versions';
import {
  addWebhook,
  changeWebhook,
  listWebhooks,
  webhookSubject,
  type EventKind,
  type Format,
  type MessageLanguage,
  type Webhook,
} from '../../api/webhooks';
import { useScope } from '../../app/session';
import { labelOf } from '../../app/useAddressScope';
import { useSeen } from '../../components/changes/useSeen';
import { FormDialog } from '../../components/forms/FormDialog';
import { listedBy, nameRule, unusedRule } from '../../components/forms/nameRules';
import { plain } from '../../components/text';
import { catalogueOf, useTranslation } from '../../i18n';
import { EVENTS, FORMATS } from './labels';

interface Values {
  name: string;
  url?: string;
  format: Format;
  language: MessageLanguage;
  secret?: string;
  removesSecret?: boolean;
  events: EventKind[];
  namespaces: string[];
}

const takesSecret = (format: Format) => format !== 'WECOM' && format !== 'SLACK';

/** The server keeps an absent value, and takes a blank secret as its removal. */
const typed = (text = '') => text.trim() || undefined;

function write(old: Webhook | null, values: Values) {
  const { format, language } = values;
  const form = {
    name: old?.name ?? values.name.trim(),
    url: typed(values.url),
    format,
    language,
    secret: values.removesSecret || !takesSecret(format) ? '' : typed(values.secret),
    events: values.events.join(','),
    namespaces: values.namespaces.join(','),
  };
  return old ? changeWebhook(old, form) : addWebhook(form);
}

/** Changes a webhook, or adds one if there is none. */
export function WebhookDialog({ old: opened, onClose }: { old: Webhook | null; onClose: () => void }) {
  const { t, language } = useTranslation();
  const { namespaces } = useScope();
  const [old, save] = useSeen(opened, orNew(webhookSubject(opened?.name ?? '')));
  const standard = { format: 'JSON', events: Object.keys(EVENTS), namespaces: [] };
  return (
    <FormDialog<Values>
      title={old ? plain(old.name) : t('New webhook')}
      button={old ? 'Save' : 'Create'}
      done={old ? 'Saved' : 'Created'}
      width={640}
      initialValues={old ?? { ...standard, language: language === 'zh' ? 'ZH' : 'EN' }}
      change={(values) => save(() => write(old, values))}
      onClose={onClose}
    >
      <Row gutter={16}>
        {!old && (
          <Col flex="2 1 200px">
            <Form.Item
              name="name"
              label={t('Name')}
              rules={[
                { required: true, whitespace: true },
                nameRule('webhook', t),
                unusedRule(listedBy(listWebhooks), t),
              ]}
            >
              <Input autoFocus autoComplete="off" />
            </Form.Item>
          </Col>
        )}
        <Col flex="1 1 140px">
          <Form.Item name="format" label={t('Format')}>
            <Select options={Object.entries(FORMATS).map(([value, text]) => ({ value, label: t(text) }))} />
          </Form.Item>
        </Col>
        <Col flex="1 1 140px">
          <Form.Item name="language" label={t('Language')}>
            <Select
              options={[
                { value: 'EN', label: catalogueOf('en').name },
                { value: 'ZH', label: catalogueOf('zh').name },
              ]}
            />
          </Form.Item>
        </Col>
      </Row>
      <Form.Item
        name="url"
        label="URL"
        rules={[...(old ? [] : [{ required: true, whitespace: true }]), nameRule('webhookUrl', t)]}
        extra={
          old
            ? t('Leave it empty to keep the URL at {origin}.', { origin: plain(old.origin) })
            : t('It may have a token, so only its host is shown again.')
        }
      >
        <Input autoComplete="off" spellCheck={false} placeholder={old ? t('Unchanged') : 'https://'} />
      </Form.Item>
      <SecretFields isSigned={old?.signed === true} />
      <Form.Item
        name="events"
        label={t('Events')}
        rules={[{ type: 'array', min: 1, message: t('Choose at least one kind of event.') }]}
      >
        <Checkbox.Group
          className="event-kinds"
          options={Object.entries(EVENTS).map(([value, { about }]) => ({ value, label: t(about) }))}
        />
      </Form.Item>
      <Form.Item
        name="namespaces"
        label={t('Namespaces')}
        extra={t('Findings have no namespace, so this does not limit them.')}
      >
        <Select
          mode="multiple"
          placeholder={t('All namespaces')}
          showSearch={{ optionFilterProp: 'label' }}
          options={namespaces.map(({ namespace: id }) => ({
            value: id,
            label: labelOf(namespaces, id),
          }))}
        />
      </Form.Item>
    </FormDialog>
  );
}

/** The secret, for the formats that have a signature. */
function SecretFields({ isSigned }: { isSigned: boolean }) {
  const { t } = useTranslation();
  const form = Form.useFormInstance<Values>();
  const format = Form.useWatch('format', form) as Format | undefined;
  const isRemoved = Form.useWatch('removesSecret', form) === true;
  if (format && !takesSecret(format)) {
    return (
      <p className="note">
        {t('WeCom and Slack take no secret.')} {isSigned && t('Saving removes the present one.')}
      </p>
    );
  }
  return (
    <>
      <Form.Item
        name="secret"
        label={t('Secret')}
        extra={
          isSigned
            ? t('Leave it empty to keep the secret.')
            : t('Optional. It signs the messages, and is never shown again.')
        }
      >
        <Input.Password
          autoComplete="new-password"
          disabled={isRemoved}
          placeholder={isSigned && !isRemoved ? t('Unchanged') : ''}
        />
      </Form.Item>
      {isSigned && (
        <Form.Item name="removesSecret" valuePropName="checked">
          <Checkbox>{t('Remove the secret')}</Checkbox>
        </Form.Item>
      )}
    </>
  );
}
