import { useQuery } from '@tanstack/react-query';
import { Alert, AutoComplete, Checkbox, Form, Radio, Select } from 'antd';
import { addPermission, addRole, ADMIN_ROLE, listUsers, type Permission } from '../../api/access';
import { listConfigs } from '../../api/configs';
import { listServices } from '../../api/services';
import { useScope } from '../../app/session';
import { Failure } from '../../components/Failure';
import { FormDialog } from '../../components/FormDialog';
import { NamespaceSelect } from '../../components/NamespaceSelect';
import { plain } from '../../components/text';
import { useTranslation, type Text } from '../../i18n';
import { ACTIONS, describe, KINDS } from './permissions';
import { listAll, readRoles, useRoles } from './useRoles';

export interface Grant {
  role: string;
  users: string[];
  addsPermission: boolean;
  namespaceId: string;
  /** Empty for all groups. */
  group: string;
  kind: string;
  action: Permission['action'];
}

/** Adds only what is missing, so that the user can try again after a partial failure. */
async function grant(values: Grant): Promise<void> {
  const role = values.role.trim();
  const known = (await readRoles()).find((one) => one.name === role);
  for (const username of values.users) {
    if (!known?.users.includes(username)) await addRole({ role, username });
  }
  if (!values.addsPermission) return;
  const { namespaceId, group, kind, action } = values;
  const resource = `${namespaceId || 'public'}:${group.trim() || '*'}:${kind}`;
  if (!known?.permissions.some((one) => one.resource === resource && one.action === action)) {
    await addPermission({ role, resource, action });
  }
}

/** Returns the groups of the first configurations and services of a namespace. */
async function findGroups(namespaceId: string): Promise<string[]> {
  const query = { namespaceId, pageNo: 1, pageSize: 500 };
  const pages = await Promise.all([listConfigs(query), listServices(query)]);
  return [...new Set(pages.flatMap((page) => page.pageItems.map((one) => one.groupName)))].sort();
}

const optionOf = (value: string) => ({ value, label: plain(value) });

/** Gives a role to users, and a permission to that role. */
export function GrantDialog({ start, onClose }: { start: Partial<Grant>; onClose: () => void }) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const permission = { addsPermission: true, namespaceId, group: '', kind: '*', action: 'r' };
  // Waits for the roles, because an existing role would otherwise look like a new role.
  const { data: roles, error, refetch } = useRoles();
  if (!roles) return error && <Failure error={error} retry={() => void refetch()} />;
  return (
    <FormDialog<Grant>
      title={t('Grant access')}
      button="Save"
      done="Saved"
      width={600}
      initialValues={{ role: '', users: [], ...permission, ...start }}
      change={grant}
      onClose={onClose}
    >
      <RoleFields />
      <Form.Item name="addsPermission" valuePropName="checked">
        <Checkbox>{t('Add a permission to the role')}</Checkbox>
      </Form.Item>
      <Form.Item noStyle shouldUpdate>
        {(form) => form.getFieldValue('addsPermission') === true && <PermissionFields />}
      </Form.Item>
    </FormDialog>
  );
}

function RoleFields() {
  const { t } = useTranslation();
  const form = Form.useFormInstance<Grant>();
  const name = Form.useWatch<string | undefined>('role')?.trim();
  const roles = useRoles().data?.filter((one) => one.name !== ADMIN_ROLE) ?? [];
  const role = roles.find((one) => one.name === name);
  const holders = role ? [...role.users, ...role.tokens.map((one) => `token:${one}`)] : [];
  const addsPermission = Form.useWatch<boolean | undefined>('addsPermission');
  const needsUsers = holders.length === 0 || addsPermission === false;
  const { data: users = [] } = useQuery({
    queryKey: ['access', 'all-users'],
    queryFn: () => listAll((query) => listUsers({ ...query, username: '' })),
  });
  return (
    <>
      <Form.Item
        name="role"
        label={t('Role')}
        rules={[{ required: true, whitespace: true }]}
        extra={t('A new name makes a new role.')}
      >
        <AutoComplete
          autoFocus
          // Joining an existing role must not widen that role by default.
          onChange={(next: string) => {
            const exists = roles.some((one) => one.name === next.trim());
            if (exists || role) form.setFieldValue('addsPermission', !exists);
          }}
          showSearch={{ filterOption: true }}
          options={roles.map((one) => optionOf(one.name))}
        />
      </Form.Item>
      {role && (
        <Alert
          type="info"
          className="gap-below"
          title={
            <>
              {holders.length > 0 && (
                <div>{t('Current members: {names}', { names: plain(holders.join(', ')) })}</div>
              )}
              {role.permissions.map((one) => (
                <div key={`${one.resource} ${one.action}`}>
                  {t('Current permission: {permission}', { permission: describe(one, t) })}
                </div>
              ))}
            </>
          }
        />
      )}
      <Form.Item
        name="users"
        label={t('Add users')}
        rules={[{ required: needsUsers, message: t('Select at least one user.') }]}
      >
        <Select mode="multiple" options={users.map((one) => optionOf(one.username))} />
      </Form.Item>
    </>
  );
}

function PermissionFields() {
  const { t } = useTranslation();
  const scope = useScope();
  const namespaceId = Form.useWatch<string | undefined>('namespaceId') ?? scope.namespaceId;
  const { data: groups = [] } = useQuery({
    queryKey: ['access', 'groups', namespaceId],
    queryFn: () => findGroups(namespaceId),
  });
  const optionsOf = (texts: Record<string, Text>) =>
    Object.entries(texts).map(([value, text]) => ({ value, label: t(text) }));
  return (
    <>
      <Form.Item name="namespaceId" label={t('Namespace')}>
        <NamespaceSelect among={scope.namespaces} />
      </Form.Item>
      <Form.Item
        name="group"
        label={t('Group')}
        extra={t('Select or type a group. Leave the field empty for all groups.')}
      >
        <AutoComplete showSearch={{ filterOption: true }} options={groups.map(optionOf)} />
      </Form.Item>
      <Form.Item name="kind" label={t('For')}>
        <Radio.Group aria-label={t('For')} options={optionsOf(KINDS)} />
      </Form.Item>
      <Form.Item name="action" label={t('May')}>
        <Radio.Group aria-label={t('May')} options={optionsOf(ACTIONS)} />
      </Form.Item>
    </>
  );
}
