import { Form, InputNumber, Switch } from 'antd';
import { overrideInstance } from '../../api/services';
import type { Instance, Override, ServiceKey } from '../../api/types';
import { FormDialog } from '../../components/FormDialog';
import { fromRows, MetadataEditor, toRows, type Row } from '../../components/Metadata';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

interface Values {
  weight: number;
  enabled: boolean;
  metadata: Row[];
}

interface Props {
  place: ServiceKey;
  instance: Instance;
  onClose: () => void;
}

/** Overrides what was edited; all else goes on following the registration. */
export function InstanceDialog({ place, instance, onClose }: Props) {
  const { t } = useTranslation();
  const rows = toRows(instance.metadata);
  const change = async ({ weight, enabled, metadata }: Values) => {
    const overridden = instance.override?.metadata ?? {};
    const typed = fromRows(metadata);
    const kept = rows.map(([key]) => key).find((key) => !(key in typed || key in overridden));
    if (kept !== undefined) {
      throw new Error(
        t('The instance has registered {key} itself. It can be changed here, but not removed.', {
          key: kept,
        }),
      );
    }
    const changed: Partial<Override> = {
      metadata: fromRows(toRows(typed).filter(([key, value]) => key in overridden || value !== instance.metadata[key])),
    };
    if (weight !== instance.weight) changed.weight = weight;
    if (enabled !== instance.enabled) changed.enabled = enabled;
    await overrideInstance(place, instance, changed);
  };
  return (
    <FormDialog<Values>
      title={<InNamespace>{plain(`${instance.ip}:${instance.port}`)}</InNamespace>}
      button="Save"
      done="Saved"
      initialValues={{ ...instance, metadata: rows }}
      change={change}
      onClose={onClose}
    >
      <Form.Item
        name="weight"
        label={t('Weight')}
        rules={[{ required: true }]}
        extra={t('An instance of weight 2 gets twice the calls of one of weight 1; 0 gets none.')}
      >
        <InputNumber autoFocus min={0} max={10000} />
      </Form.Item>
      <Form.Item name="enabled" label={t('Takes calls')} valuePropName="checked">
        <Switch />
      </Form.Item>
      <Form.Item
        name="metadata"
        label={t('Metadata')}
        extra={t('What you change here stays when the instance registers again, until you reset it.')}
      >
        <MetadataEditor />
      </Form.Item>
    </FormDialog>
  );
}
