import { Form, Input, InputNumber, Switch } from 'antd';
import { createService, listServices, updateService } from '../../api/services';
import type { ServiceDetail } from '../../api/types';
import { useScope } from '../../app/session';
import { FormDialog } from '../../components/FormDialog';
import { fromRows, MetadataEditor, toRows, type Row } from '../../components/Metadata';
import { nameRule, unusedRule } from '../../components/nameRules';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

interface Values {
  serviceName: string;
  groupName: string;
  protectThreshold: number;
  ephemeral: boolean;
  metadata: Row[];
}

interface Props {
  /** The service to change; absent to create one. */
  service?: ServiceDetail;
  onClose: () => void;
}

/** Creates a service, or changes what belongs to it as a whole. */
export function ServiceDialog({ service, onClose }: Props) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const isUsedIn = (groupName: string) => async (name: string) => {
    const { pageItems } = await listServices({ namespaceId, name, pageNo: 1, pageSize: 500 });
    return pageItems.some((one) => one.serviceName === name && one.groupName === groupName);
  };
  const change = ({ protectThreshold, metadata, ephemeral, ...names }: Values) => {
    const settings = {
      protectThreshold,
      metadata: fromRows(metadata),
      selector: service?.selector ?? null,
    };
    return service
      ? updateService(
          {
            namespaceId: service.namespaceId,
            groupName: service.groupName,
            serviceName: service.serviceName,
          },
          settings,
        )
      : createService({ namespaceId, ...names }, { ...settings, ephemeral });
  };

  return (
    <FormDialog<Values>
      title={<InNamespace>{service ? plain(service.serviceName) : t('New service')}</InNamespace>}
      button={service ? 'Save' : 'Create'}
      done={service ? 'Saved' : 'Created'}
      initialValues={{
        groupName: 'DEFAULT_GROUP',
        ephemeral: true,
        protectThreshold: service?.protectThreshold ?? 0,
        metadata: toRows(service?.metadata ?? {}),
      }}
      change={change}
      onClose={onClose}
    >
      {!service && (
        <>
          <Form.Item
            name="serviceName"
            label={t('Service')}
            rules={[
              { required: true },
              nameRule('service', t),
              (form) => unusedRule(isUsedIn(form.getFieldValue('groupName') as string), t),
            ]}
          >
            <Input autoFocus />
          </Form.Item>
          <Form.Item name="groupName" label={t('Group')} rules={[{ required: true }, nameRule('serviceGroup', t)]}>
            <Input />
          </Form.Item>
          <Form.Item name="ephemeral" label={t('Instances disappear when their clients do')} valuePropName="checked">
            <Switch />
          </Form.Item>
        </>
      )}
      <Form.Item
        name="protectThreshold"
        label={t('Protection threshold')}
        extra={t(
          'When the healthy share falls below it, clients get all instances, so that the healthy ones are not overrun. 0 switches it off.',
        )}
      >
        <InputNumber autoFocus={service !== undefined} min={0} max={1} step={0.1} />
      </Form.Item>
      <Form.Item name="metadata" label={t('Metadata')}>
        <MetadataEditor />
      </Form.Item>
    </FormDialog>
  );
}
