import { Form, Input, InputNumber, Select, Switch } from 'antd';
import { updateCluster } from '../../api/services';
import type { ServiceCluster, ServiceKey } from '../../api/types';
import { FormDialog } from '../../components/FormDialog';
import { fromRows, MetadataEditor, toRows, type Row } from '../../components/Metadata';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

interface Values {
  type: string;
  path: string;
  headers: string;
  useInstancePortForCheck: boolean;
  healthyCheckPort: number;
  metadata: Row[];
}

interface Props {
  place: ServiceKey;
  cluster: ServiceCluster;
  onClose: () => void;
}

/** Says how persistent instances of a cluster are checked. */
export function HealthCheckDialog({ place, cluster, onClose }: Props) {
  const { t } = useTranslation();
  const change = (values: Values) => {
    const { healthyCheckPort, useInstancePortForCheck, metadata } = values;
    const http = { path: values.path, headers: values.headers };
    const changed: ServiceCluster = {
      ...cluster,
      healthyCheckPort,
      useInstancePortForCheck,
      metadata: fromRows(metadata),
      healthChecker: {
        ...(values.type === cluster.healthChecker.type ? cluster.healthChecker : { type: values.type }),
        ...(values.type === 'HTTP' ? http : {}),
      },
    };
    return updateCluster(place, changed);
  };
  return (
    <FormDialog<Values>
      title={<InNamespace>{plain(cluster.clusterName)}</InNamespace>}
      button="Save"
      done="Saved"
      initialValues={{
        ...cluster,
        type: cluster.healthChecker.type,
        path: cluster.healthChecker.path ?? '/',
        headers: cluster.healthChecker.headers ?? '',
        metadata: toRows(cluster.metadata),
      }}
      change={change}
      onClose={onClose}
    >
      <Form.Item
        name="type"
        label={t('Health check')}
        extra={t('Only persistent instances are checked; ephemeral ones report themselves.')}
      >
        <Select options={['TCP', 'HTTP', 'NONE'].map((value) => ({ value, label: value }))} />
      </Form.Item>
      <HttpFields />
      <Form.Item name="useInstancePortForCheck" label={t('Check the port of the instance')} valuePropName="checked">
        <Switch />
      </Form.Item>
      <Form.Item name="healthyCheckPort" label={t('Else this port')}>
        <InputNumber min={0} max={65535} />
      </Form.Item>
      <Form.Item name="metadata" label={t('Metadata')}>
        <MetadataEditor />
      </Form.Item>
    </FormDialog>
  );
}

/** Fields that only checks over HTTP have. */
function HttpFields() {
  const { t } = useTranslation();
  const isHidden = Form.useWatch('type', Form.useFormInstance<Values>()) !== 'HTTP';
  return (
    <>
      <Form.Item name="path" label={t('Path')} hidden={isHidden}>
        <Input />
      </Form.Item>
      <Form.Item name="headers" label={t('Headers')} hidden={isHidden}>
        <Input placeholder="Host:example.org|Accept:*/*" />
      </Form.Item>
    </>
  );
}
