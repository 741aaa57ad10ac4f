import { Form, Input } from 'antd';
import { createService, listServices, serviceSubject, updateService } from '../../api/services';
import type { ServiceDetail } from '../../api/types';
import { orNew } from '../../api/versions';
import { useScope } from '../../app/session';
import { useSeen } from '../../components/changes/useSeen';
import { FormDialog } from '../../components/forms/FormDialog';
import { fromRows, MetadataField, toRows, type Row } from '../../components/forms/Metadata';
import { nameRule, unusedRule } from '../../components/forms/nameRules';
import { InNamespace } from '../../components/NamespaceTag';
import { NumberField } from '../../components/forms/NumberField';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

interface Values {
  serviceName: string;
  groupName: string;
  protectThreshold: string;
  metadata: Row[];
}

interface Props {
  /** The service to change; absent to create one. */
  service?: ServiceDetail;
  onClose: () => void;
}

/** Creates a service, or changes what belongs to it as a whole. */
export function ServiceDialog({ service: opened, onClose }: Props) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const [service, save] = useSeen(
    opened ?? null,
    orNew(serviceSubject(opened ?? { namespaceId, groupName: '', serviceName: '' })),
  );
  const isUsedIn = (groupName: string) => async (name: string) => {
    const { pageItems } = await listServices({ namespaceId, name, pageNo: 1, pageSize: 500 });
    return pageItems.some((one) => one.serviceName === name && one.groupName === groupName);
  };
  const change = ({ protectThreshold, metadata, ...names }: Values) => {
    const settings = {
      protectThreshold: Number(protectThreshold),
      metadata: fromRows(metadata),
      selector: service?.selector ?? null,
    };
    return service ? save(() => updateService(service, settings)) : createService({ namespaceId, ...names }, settings);
  };

  return (
    <FormDialog<Values>
      title={<InNamespace>{service ? plain(service.serviceName) : t('New service')}</InNamespace>}
      button={service ? 'Save' : 'Create'}
      done={service ? 'Saved' : 'Created'}
      initialValues={{
        groupName: 'DEFAULT_GROUP',
        protectThreshold: String(service?.protectThreshold ?? 0),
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
          <p className="muted">
            {t(
              'Each instance is ephemeral or persistent by itself. You can add persistent instances on the page of the service.',
            )}
          </p>
        </>
      )}
      <NumberField
        range={{ min: 0, max: 1, hasDecimals: true }}
        autoFocus={service !== null}
        name="protectThreshold"
        label={t('Protection threshold')}
        extra={t(
          'When the healthy share falls below it, clients get all instances, so that the healthy ones are not overrun. 0 switches it off.',
        )}
      />
      <MetadataField />
    </FormDialog>
  );
}
