import { defaultCluster, serviceSubject, updateCluster } from '../../api/services';
import type { ServiceDetail } from '../../api/types';
import { useSeen } from '../../components/changes/useSeen';
import { FormDialog } from '../../components/forms/FormDialog';
import { fromRows, MetadataField, toRows, type Row } from '../../components/forms/Metadata';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { checkValues, HealthCheckFields, withCheck, type CheckValues } from './HealthCheckFields';

type Values = CheckValues & { metadata: Row[] };

interface Props {
  service: ServiceDetail;
  clusterName: string;
  onClose: () => void;
}

/** Says how persistent instances of a cluster are checked. */
export function HealthCheckDialog({ service, clusterName, onClose }: Props) {
  const [seen, save] = useSeen(service, serviceSubject(service));
  const cluster = seen.clusterMap[clusterName] ?? defaultCluster(clusterName);
  const change = (values: Values) =>
    save(() => updateCluster(seen, { ...withCheck(cluster, values), metadata: fromRows(values.metadata) }));
  return (
    <FormDialog<Values>
      title={<InNamespace>{plain(clusterName)}</InNamespace>}
      button="Save"
      done="Saved"
      initialValues={{ ...checkValues(cluster), metadata: toRows(cluster.metadata) }}
      change={change}
      onClose={onClose}
    >
      <HealthCheckFields />
      <MetadataField />
    </FormDialog>
  );
}
