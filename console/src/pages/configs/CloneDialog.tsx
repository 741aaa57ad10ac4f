import { Alert, Form, Select } from 'antd';
import { useState } from 'react';
import { cloneConfigs } from '../../api/configs';
import type { ConfigSummary } from '../../api/types';
import { useScope, useSession } from '../../app/session';
import { labelOf } from '../../app/useAddressScope';
import { InNamespace } from '../../components/NamespaceTag';
import { useTranslation } from '../../i18n';
import { TransferDialog } from './TransferDialog';

interface Props {
  configs: ConfigSummary[];
  onClose: () => void;
}

/** Copies configurations into another namespace. */
export function CloneDialog({ configs, onClose }: Props) {
  const { t } = useTranslation();
  const { namespaceId, namespaces } = useScope();
  const { mayWriteIn } = useSession();
  const targets = namespaces.filter(
    (one) => one.namespace !== namespaceId && mayWriteIn(one.namespace),
  );
  const [target, setTarget] = useState(targets[0]?.namespace);
  return (
    <TransferDialog
      title={
        <InNamespace>
          {t('Copy {count} {count:configuration|configurations} from', { count: configs.length })}
        </InNamespace>
      }
      button="Copy"
      write={
        target === undefined
          ? undefined
          : (policy, run) => cloneConfigs(target, policy, configs, run)
      }
      onClose={onClose}
    >
      {target === undefined ? (
        <Alert type="info" title={t('There is no other namespace yet. Create one first.')} />
      ) : (
        <Form.Item label={t('Into the namespace')} htmlFor="target">
          <Select
            id="target"
            autoFocus
            value={target}
            onChange={setTarget}
            options={targets.map((one) => ({
              value: one.namespace,
              label: labelOf(targets, one.namespace),
            }))}
          />
        </Form.Item>
      )}
    </TransferDialog>
  );
}
