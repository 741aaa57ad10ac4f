import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Button, Form, Input, Tag } from 'antd';
import { useState } from 'react';
import { ADMIN_ROLE, changePassword, createUser, isExternal, listUsers, removeUser } from '../../api/access';
import { DataTable } from '../../components/DataTable';
import { FormDialog } from '../../components/forms/FormDialog';
import { Name } from '../../components/Name';
import { RepeatPassword } from '../../components/forms/RepeatPassword';
import { SearchField } from '../../components/forms/SearchField';
import { nameRule, unusedRule } from '../../components/forms/nameRules';
import { plain } from '../../components/text';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation } from '../../i18n';
import { GrantDialog } from './GrantDialog';
import { useRoles } from './useRoles';

interface User {
  username: string;
}

export function UsersTab() {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  const [edited, setEdited] = useState<User | 'new' | null>(null);
  const [grantee, setGrantee] = useState<User | null>(null);
  const [paging, setPaging] = useState({ pageNo: 1, pageSize: 20 });
  const [text, setText] = useState('');
  const users = useQuery({
    queryKey: ['access', 'users', paging, text],
    queryFn: () => listUsers({ ...paging, search: 'blur', username: text && `*${text}*` }),
    placeholderData: keepPreviousData,
  });
  const search = (next: string) => {
    setText(next);
    setPaging((old) => ({ ...old, pageNo: 1 }));
  };
  const roles = useRoles().data;
  const rolesOf = ({ username }: User) => roles?.filter((one) => one.users.includes(username)).map((one) => one.name);
  const remove = ({ username }: User) =>
    confirm({
      title: t('Delete {name}?', { name: plain(username) }),
      effect: isExternal(username)
        ? t('This logs the user out. The next login creates the account again.')
        : t('Programs that log in with this name are refused from then on.'),
      button: 'Delete',
      done: 'Deleted',
      change: () => removeUser(username),
    });
  const actions = (user: User) => (
    <>
      {!isExternal(user.username) && (
        <Button type="link" size="small" onClick={() => setEdited(user)}>
          {t('New password')}
        </Button>
      )}
      {rolesOf(user)?.includes(ADMIN_ROLE) === false && (
        <>
          <Button type="link" size="small" onClick={() => setGrantee(user)}>
            {t('Grant access')}
          </Button>
          <Button type="link" size="small" danger onClick={() => remove(user)}>
            {t('Delete')}
          </Button>
        </>
      )}
    </>
  );
  return (
    <>
      <div className="filters">
        <SearchField main value={text} label={t('User')} onSearch={search} />
        <Button type="primary" onClick={() => setEdited('new')}>
          {t('New user')}
        </Button>
      </div>
      <DataTable<User>
        query={users}
        paging={paging}
        onPage={setPaging}
        rowKey="username"
        empty={t('No user has such a name.')}
        columns={[
          { title: t('User'), render: (_, one) => <Name text={one.username} /> },
          {
            title: t('Roles'),
            render: (_, one) => (
              <span className="tags">
                {rolesOf(one)?.map((role) => (
                  <Tag key={role}>{role === ADMIN_ROLE ? t('Administrator') : plain(role)}</Tag>
                ))}
              </span>
            ),
          },
          { key: 'actions', align: 'right', render: (_, one) => actions(one) },
        ]}
      />
      {grantee && <GrantDialog start={{ users: [grantee.username] }} onClose={() => setGrantee(null)} />}
      {edited !== null && <UserDialog user={edited === 'new' ? null : edited} onClose={() => setEdited(null)} />}
    </>
  );
}

interface Values {
  username: string;
  password: string;
}

async function isUsed(username: string) {
  const { pageItems } = await listUsers({ username, search: 'accurate', pageNo: 1, pageSize: 1 });
  return pageItems.some((one) => one.username === username);
}

function UserDialog({ user, onClose }: { user: User | null; onClose: () => void }) {
  const { t } = useTranslation();
  return (
    <FormDialog<Values>
      title={user ? plain(user.username) : t('New user')}
      button={user ? 'Save' : 'Create'}
      done={user ? 'Saved' : 'Created'}
      change={({ username, password }) =>
        user ? changePassword(user.username, password) : createUser(username.trim(), password)
      }
      onClose={onClose}
    >
      {!user && (
        <Form.Item
          name="username"
          label={t('User')}
          rules={[{ required: true, whitespace: true }, nameRule('account', t), unusedRule(isUsed, t)]}
        >
          <Input autoFocus autoComplete="off" />
        </Form.Item>
      )}
      <Form.Item name="password" label={t('Password')} rules={[{ required: true }]}>
        <Input.Password autoFocus={user !== null} autoComplete="new-password" />
      </Form.Item>
      <RepeatPassword />
    </FormDialog>
  );
}
