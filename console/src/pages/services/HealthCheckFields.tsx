import { Form, Input, Select, Switch } from 'antd';
import type { ServiceCluster } from '../../api/types';
import { NumberField } from '../../components/forms/NumberField';
import { PORTS } from '../../components/forms/numbers';
import { useTranslation } from '../../i18n';

export type CheckValues = ReturnType<typeof checkValues>;

export const checkValues = ({ healthChecker, useInstancePortForCheck, healthyCheckPort }: ServiceCluster) => ({
  type: healthChecker.type,
  path: healthChecker.path ?? '/',
  headers: healthChecker.headers ?? '',
  useInstancePortForCheck,
  healthyCheckPort: String(healthyCheckPort),
});

export function withCheck(cluster: ServiceCluster, values: CheckValues): ServiceCluster {
  const { type, path, headers, useInstancePortForCheck, healthyCheckPort } = values;
  return {
    ...cluster,
    useInstancePortForCheck,
    healthyCheckPort: Number(healthyCheckPort),
    healthChecker: {
      ...(type === cluster.healthChecker.type ? cluster.healthChecker : { type }),
      ...(type === 'HTTP' ? { path, headers } : {}),
    },
  };
}

/** Asks how the persistent instances of a cluster are checked. */
export function HealthCheckFields() {
  const { t } = useTranslation();
  const isHidden = Form.useWatch<string>('type') !== 'HTTP';
  return (
    <>
      <Form.Item
        name="type"
        label={t('Health check')}
        extra={t('Only persistent instances are checked; ephemeral ones report themselves.')}
      >
        <Select options={['TCP', 'HTTP', 'NONE'].map((value) => ({ value, label: value }))} />
      </Form.Item>
      <Form.Item name="path" label={t('Path')} hidden={isHidden}>
        <Input />
      </Form.Item>
      <Form.Item name="headers" label={t('Headers')} hidden={isHidden}>
        <Input placeholder="Host:example.org|Accept:*/*" />
      </Form.Item>
      <Form.Item name="useInstancePortForCheck" label={t('Check the port of the instance')} valuePropName="checked">
        <Switch />
      </Form.Item>
      <NumberField name="healthyCheckPort" label={t('Else this port')} range={{ ...PORTS, min: 0 }} />
    </>
  );
}
