import { Button } from 'antd';
import { useState } from 'react';
import { ADMIN_ROLE, removePermission, removeRole, type Permission } from '../../api/access';
import { DataTable } from '../../components/DataTable';
import { Name } from '../../components/Name';
import { SearchField } from '../../components/forms/SearchField';
import { plain } from '../../components/text';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation } from '../../i18n';
import { GrantDialog, type Grant } from './GrantDialog';
import { describe } from './permissions';
import { useRoles, type Role } from './useRoles';

/** Lists each role with its users and its permissions. */
export function RolesTab() {
  const { t } = useTranslation();
  const roles = useRoles();
  const [text, setText] = useState('');
  const [start, setStart] = useState<Partial<Grant> | null>(null);
  const found = roles.data?.filter(({ name, users }) =>
    [name, ...users].some((one) => one.toLowerCase().includes(text.toLowerCase())),
  );
  const actions = (role: string) => (
    <>
      <Button type="link" size="small" onClick={() => setStart({ role, addsPermission: false })}>
        {t('Add users')}
      </Button>
      <Button type="link" size="small" onClick={() => setStart({ role })}>
        {t('New permission')}
      </Button>
    </>
  );
  return (
    <>
      <div className="filters">
        <SearchField main value={text} label={t('Role or user')} onSearch={setText} />
        <Button type="primary" onClick={() => setStart({})}>
          {t('Grant access')}
        </Button>
      </div>
      <DataTable<Role>
        query={{ ...roles, data: found }}
        rowKey="name"
        empty={t('No role has such a name.')}
        columns={[
          { title: t('Role'), render: (_, one) => <Name text={one.name} /> },
          { title: t('Users'), render: (_, one) => <Members role={one} /> },
          { title: t('Permissions'), render: (_, one) => <Permissions role={one} /> },
          {
            key: 'actions',
            align: 'right',
            render: (_, { name }) => name !== ADMIN_ROLE && actions(name),
          },
        ]}
      />
      {start && <GrantDialog start={start} onClose={() => setStart(null)} />}
    </>
  );
}

function Members({ role: { name, users, tokens } }: { role: Role }) {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  const remove = (username: string) =>
    confirm({
      title: t('Revoke the role {role} of {user}?', { role: plain(name), user: plain(username) }),
      effect: t('The user loses the permissions of this role.'),
      button: 'Revoke',
      done: 'Saved',
      change: () => removeRole({ role: name, username }),
    });
  return (
    <>
      {users.map((user) => (
        <div key={user}>
          {plain(user)}
          {name !== ADMIN_ROLE && (
            <Button type="link" size="small" danger onClick={() => remove(user)}>
              {t('Remove')}
              <span className="unseen">{plain(user)}</span>
            </Button>
          )}
        </div>
      ))}
      {tokens.map((token) => (
        <div key={token}>{plain(`token:${token}`)}</div>
      ))}
    </>
  );
}

function Permissions({ role: { name, permissions } }: { role: Role }) {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  const revoke = (one: Permission) =>
    confirm({
      title: t('Revoke this permission of {role}?', { role: plain(name) }),
      effect: describe(one, t),
      button: 'Revoke',
      done: 'Saved',
      change: () => removePermission(one),
    });
  if (name === ADMIN_ROLE) return t('All permissions');
  if (permissions.length === 0) return <span className="muted">{t('No permissions yet')}</span>;
  return permissions.map((one) => (
    <div key={`${one.resource} ${one.action}`} title={plain(one.resource)}>
      {describe(one, t)}
      <Button type="link" size="small" danger onClick={() => revoke(one)}>
        {t('Revoke')}
        <span className="unseen">{describe(one, t)}</span>
      </Button>
    </div>
  ));
}
