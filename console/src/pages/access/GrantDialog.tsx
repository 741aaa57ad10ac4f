import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Alert, AutoComplete, Checkbox, Form, Radio, Select } from 'antd';
import { useState } from 'react';
import { addPermission, addRole, ADMIN_ROLE, listUsers, type Permission, type RoleBinding } from '../../api/access';
import { listConfigs } from '../../api/configs';
import { listServices } from '../../api/services';
import { useScope } from '../../app/session';
import { explain, Failure } from '../../components/status/Failure';
import { FormDialog } from '../../components/forms/FormDialog';
import { NamespaceSelect } from '../../components/forms/NamespaceSelect';
import { nameRule } from '../../components/forms/nameRules';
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

/** One call to the server: a role for a user, or a permission for a role. */
type Step = RoleBinding | Permission;

/** A grant that has stopped at the first of its `left` steps. */
interface Unfinished {
  saved: Step[];
  left: Step[];
  error: unknown;
}

function stepsOf(values: Grant): Step[] {
  const { users, namespaceId, group, kind, action } = values;
  const role = values.role.trim();
  const bindings = users.map((username) => ({ role, username }));
  if (!values.addsPermission) return bindings;
  const resource = `${namespaceId || 'public'}:${group.trim() || '*'}:${kind}`;
  return [...bindings, { role, resource, action }];
}

/** Adds only what is missing, so that the user can try again after a partial failure. */
async function grant(values: Grant, onFailure: (unfinished: Unfinished) => void): Promise<void> {
  const known = (await readRoles()).find((one) => one.name === values.role.trim());
  const exists = (step: Step) =>
    'username' in step
      ? known?.users.includes(step.username)
      : known?.permissions.some((one) => one.resource === step.resource && one.action === step.action);
  const steps = stepsOf(values);
  const saved = steps.filter(exists);
  for (const step of steps.filter((one) => !exists(one))) {
    try {
      await ('username' in step ? addRole(step) : addPermission(step));
    } catch (error) {
      onFailure({ saved, left: steps.filter((one) => !saved.includes(one)), error });
      throw error;
    }
    saved.push(step);
  }
}

/** Says which steps of a failed grant are saved, and which steps are left. */
function PartlySaved({ saved, left, error }: Unfinished) {
  const { t } = useTranslation();
  const nameOf = (step: Step) =>
    'username' in step
      ? t('the role {role} for {user}', { role: plain(step.role), user: plain(step.username) })
      : t('the permission {permission}', { permission: describe(step, t) });
  const lines = (text: Text, steps: Step[]) =>
    steps.map(nameOf).map((step) => <div key={step}>{t(text, { step })}</div>);
  return (
    <Alert
      type="warning"
      showIcon
      className="gap-below"
      title={t('Only a part was saved. Save again to add the rest.')}
      description={
        <>
          {lines('Saved: {step}', saved)}
          {lines('Still to do: {step}', left)}
          <div>{explain(error, t)}</div>
        </>
      }
    />
  );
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
  const queries = useQueryClient();
  const [unfinished, setUnfinished] = useState<Unfinished | null>(null);
  const onFailure = (next: Unfinished) => {
    setUnfinished(next.saved.length > 0 ? next : null);
    // The lists behind the dialog must show the saved steps, even if the user cancels now.
    void queries.invalidateQueries({ queryKey: ['access'] });
  };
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
      change={(values) => grant(values, onFailure)}
      onClose={onClose}
    >
      {unfinished && <PartlySaved {...unfinished} />}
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
        rules={[{ required: true, whitespace: true }, nameRule('account', t)]}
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
              {holders.length > 0 && <div>{t('Current members: {names}', { names: plain(holders.join(', ')) })}</div>}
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
  const isWriteOnly = Form.useWatch<string | undefined>('action') === 'w';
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
      {isWriteOnly && (
        <Alert
          type="warning"
          showIcon
          title={t(
            'With "Write" alone, programs can write, but a person cannot use the console or the command line. For people, choose "Read and write".',
          )}
        />
      )}
    </>
  );
}
