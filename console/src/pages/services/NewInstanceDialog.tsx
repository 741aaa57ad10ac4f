import { Form, Input } from 'antd';
import { useRef } from 'react';
import { addressOf } from '../../api/address';
import {
  addPersistentInstance,
  defaultCluster,
  searchInstances,
  serviceSubject,
  updateCluster,
} from '../../api/services';
import type { ServiceDetail } from '../../api/types';
import { useSeen } from '../../components/changes/useSeen';
import { FormDialog } from '../../components/forms/FormDialog';
import { fromRows, MetadataField, type Row } from '../../components/forms/Metadata';
import { nameRule, unusedRule } from '../../components/forms/nameRules';
import { InNamespace } from '../../components/NamespaceTag';
import { NumberField } from '../../components/forms/NumberField';
import { PORTS } from '../../components/forms/numbers';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { checkValues, HealthCheckFields, withCheck, type CheckValues } from './HealthCheckFields';
import { WeightField } from './InstanceDialog';

type Values = CheckValues & { ip: string; port: string; clusterName: string; weight: string; metadata: Row[] };

/** Adds a persistent instance. The first instance of a cluster also sets the cluster's health check. */
export function NewInstanceDialog({ service, onClose }: { service: ServiceDetail; onClose: () => void }) {
  const { t } = useTranslation();
  const [seen, save] = useSeen(service, serviceSubject(service));
  // If the instance is refused, the next attempt starts from the health check that this dialog has stored.
  const stored = useRef<ServiceDetail>(null);
  const add = async (values: Values) => {
    const clusterName = values.clusterName.trim();
    if (!(clusterName in seen.clusterMap)) {
      const base = stored.current ?? seen;
      stored.current = null;
      await save(() => updateCluster(base, withCheck(defaultCluster(clusterName), values)));
      stored.current = await serviceSubject(service).read();
    }
    const instance = { ip: values.ip.trim(), port: Number(values.port), clusterName };
    await addPersistentInstance(seen, instance, Number(values.weight), fromRows(values.metadata));
  };
  const isUsedAt = (ip: string) => async (port: string) => {
    const { pageItems } = await searchInstances({ address: addressOf({ ip, port }) });
    const names = ['namespaceId', 'groupName', 'serviceName'] as const;
    return pageItems.some((one) => one.ip === ip && names.every((name) => one[name] === seen[name]));
  };

  return (
    <FormDialog<Values>
      title={<InNamespace>{t('New persistent instance of {name}', { name: plain(seen.serviceName) })}</InNamespace>}
      button="Create"
      done="Created"
      initialValues={{ clusterName: 'DEFAULT', weight: '1', metadata: [], ...checkValues(defaultCluster('')) }}
      change={add}
      onClose={onClose}
    >
      <Form.Item name="ip" label={t('Host or IP')} rules={[{ required: true, whitespace: true }, nameRule('host', t)]}>
        <Input autoFocus />
      </Form.Item>
      <NumberField
        name="port"
        label={t('Port')}
        range={PORTS}
        rules={[
          (form) =>
            unusedRule(
              isUsedAt(String(form.getFieldValue('ip')).trim()),
              t,
              'A cluster of this service already has an instance at this address.',
            ),
        ]}
      />
      <WeightField />
      <Form.Item
        name="clusterName"
        label={t('Cluster of the instance')}
        rules={[{ required: true, whitespace: true }, nameRule('cluster', t)]}
      >
        <Input />
      </Form.Item>
      <Check service={seen} />
      <MetadataField />
    </FormDialog>
  );
}

function Check({ service }: { service: ServiceDetail }) {
  const { t } = useTranslation();
  const cluster = service.clusterMap[Form.useWatch<string | undefined>('clusterName')?.trim() ?? 'DEFAULT'];
  if (!cluster) return <HealthCheckFields />;
  return (
    <p className="muted">
      {t('All persistent instances of this cluster share the health check {type}. To change it, edit the cluster.', {
        type: plain(cluster.healthChecker.type),
      })}
    </p>
  );
}
