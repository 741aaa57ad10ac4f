import { Form, Switch } from 'antd';
import { instanceSubject, overrideInstance } from '../../api/services';
import type { Instance, Override, ServiceKey } from '../../api/types';
import { useSeen } from '../../components/changes/useSeen';
import { FormDialog } from '../../components/forms/FormDialog';
import { fromRows, MetadataField, toRows, type Row } from '../../components/forms/Metadata';
import { InNamespace } from '../../components/NamespaceTag';
import { NumberField } from '../../components/forms/NumberField';
import { withPort } from '../../components/text';
import { useTranslation } from '../../i18n';

interface Values {
  weight: string;
  enabled: boolean;
  metadata: Row[];
}

interface Props {
  place: ServiceKey;
  instance: Instance;
  onClose: () => void;
}

/** Overrides what was edited; all else goes on following the registration. */
export function InstanceDialog({ place, instance: opened, onClose }: Props) {
  const { t } = useTranslation();
  const [instance, save] = useSeen(opened, instanceSubject(place, opened));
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
    if (Number(weight) !== instance.weight) changed.weight = Number(weight);
    if (enabled !== instance.enabled) changed.enabled = enabled;
    await save(() => overrideInstance(place, instance, changed));
  };
  return (
    <FormDialog<Values>
      title={<InNamespace>{withPort(instance)}</InNamespace>}
      button="Save"
      done="Saved"
      initialValues={{ weight: String(instance.weight), enabled: instance.enabled, metadata: rows }}
      change={change}
      onClose={onClose}
    >
      <WeightField autoFocus />
      <Form.Item name="enabled" label={t('Takes calls')} valuePropName="checked">
        <Switch />
      </Form.Item>
      <MetadataField extra={t('What you change here stays when the instance registers again, until you reset it.')} />
    </FormDialog>
  );
}

export function WeightField({ autoFocus = false }: { autoFocus?: boolean }) {
  const { t } = useTranslation();
  return (
    <NumberField
      name="weight"
      label={t('Weight')}
      range={{ min: 0, max: 10_000, hasDecimals: true }}
      extra={t('An instance of weight 2 gets twice the calls of one of weight 1; 0 gets none.')}
      autoFocus={autoFocus}
    />
  );
}
