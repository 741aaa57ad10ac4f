import { Button, Form, Input, Select, Tag } from 'antd';
import { useState } from 'react';
import {
  addPermission,
  listPermissions,
  removePermission,
  type Permission,
} from '../../api/access';
import { useScope } from '../../app/session';
import { FormDialog } from '../../components/FormDialog';
import { Name } from '../../components/Name';
import { plain } from '../../components/text';
import { useConfirm } from '../../components/useConfirm';
import { useTranslation, type Text } from '../../i18n';
import { AccessList } from './AccessList';

const ACTIONS: Record<string, Text> = { r: 'Read', w: 'Write', rw: 'Read and write' };

export function PermissionsTab() {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  const [isAdding, setAdding] = useState(false);
  const nameOf = (action: string) => {
    const name = ACTIONS[action];
    return name ? t(name) : plain(action);
  };
  const revoke = (one: Permission) =>
    confirm({
      title: t('Revoke this permission of {role}?', { role: plain(one.role) }),
      effect: plain(`${one.resource} · ${nameOf(one.action)}`),
      button: 'Revoke',
      done: 'Saved',
      change: () => removePermission(one),
    });
  return (
    <>
      <AccessList<Permission>
        name="permissions"
        load={(page, role) => listPermissions({ ...page, role })}
        searched="Role"
        empty="No permissions yet: users without the administrator’s role see nothing."
        add="New permission"
        onAdd={() => setAdding(true)}
        columns={[
          { title: t('Role'), render: (_, one) => <Name text={one.role} /> },
          { title: t('For'), render: (_, one) => <Name text={one.resource} /> },
          { title: t('May'), render: (_, one) => <Tag>{nameOf(one.action)}</Tag> },
        ]}
        actions={(one) => (
          <Button type="link" size="small" danger onClick={() => revoke(one)}>
            {t('Revoke')}
          </Button>
        )}
      />
      {isAdding && <PermissionDialog onClose={() => setAdding(false)} />}
    </>
  );
}

interface Values {
  role: string;
  namespace: string;
  action: Permission['action'];
}

function PermissionDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation();
  const { namespaces, namespaceId } = useScope();
  return (
    <FormDialog<Values>
      title={t('New permission')}
      button="Create"
      done="Saved"
      initialValues={{ namespace: namespaceId, action: 'r' }}
      change={({ role, namespace, action }) =>
        addPermission({ role, resource: `${namespace}:*:*`, action })
      }
      onClose={onClose}
    >
      <Form.Item name="role" label={t('Role')} rules={[{ required: true }]}>
        <Input autoFocus />
      </Form.Item>
      <Form.Item name="namespace" label={t('Namespace')}>
        <Select
          options={namespaces.map((one) => ({
            value: one.namespace,
            label: plain(one.namespaceShowName),
          }))}
        />
      </Form.Item>
      <Form.Item name="action" label={t('May')}>
        <Select
          options={Object.entries(ACTIONS).map(([value, text]) => ({ value, label: t(text) }))}
        />
      </Form.Item>
    </FormDialog>
  );
}
