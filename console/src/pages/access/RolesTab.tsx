import { Button, Form, Input } from 'antd';
import { useState } from 'react';
import { addRole, ADMIN_ROLE, listRoles, removeRole, type RoleBinding } from '../../api/access';
import { FormDialog } from '../../components/FormDialog';
import { Name } from '../../components/Name';
import { plain } from '../../components/text';
import { useConfirm } from '../../components/useConfirm';
import { useTranslation } from '../../i18n';
import { AccessList } from './AccessList';

export function RolesTab() {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  const [isAdding, setAdding] = useState(false);
  const revoke = (one: RoleBinding) =>
    confirm({
      title: t('Revoke the role {role} of {user}?', {
        role: plain(one.role),
        user: plain(one.username),
      }),
      effect: t('The user loses the permissions of this role.'),
      button: 'Revoke',
      done: 'Saved',
      change: () => removeRole(one),
    });
  return (
    <>
      <AccessList<RoleBinding>
        name="roles"
        load={(page, role) => listRoles({ ...page, role, username: '' })}
        searched="Role"
        empty="No role has such a name."
        add="Give a role"
        onAdd={() => setAdding(true)}
        columns={[
          { title: t('Role'), render: (_, one) => <Name text={one.role} /> },
          { title: t('User'), render: (_, one) => <Name text={one.username} /> },
        ]}
        actions={(one) =>
          one.role !== ADMIN_ROLE && (
            <Button type="link" size="small" danger onClick={() => revoke(one)}>
              {t('Revoke')}
            </Button>
          )
        }
      />
      {isAdding && (
        <FormDialog<RoleBinding>
          title={t('Give a role')}
          button="Save"
          done="Saved"
          change={addRole}
          onClose={() => setAdding(false)}
        >
          <Form.Item
            name="role"
            label={t('Role')}
            rules={[{ required: true }]}
            extra={t('A new name makes a new role.')}
          >
            <Input autoFocus />
          </Form.Item>
          <Form.Item name="username" label={t('User')} rules={[{ required: true }]}>
            <Input />
          </Form.Item>
        </FormDialog>
      )}
    </>
  );
}
