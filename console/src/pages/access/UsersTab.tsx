import { useQuery } from '@tanstack/react-query';
import { Button, Form, Input, Tag } from 'antd';
import { useState } from 'react';
import {
  ADMIN_ROLE,
  changePassword,
  createUser,
  isExternal,
  listRoles,
  listUsers,
  removeUser,
} from '../../api/access';
import { FormDialog } from '../../components/FormDialog';
import { Name } from '../../components/Name';
import { plain } from '../../components/text';
import { useConfirm } from '../../components/useConfirm';
import { useTranslation } from '../../i18n';
import { AccessList } from './AccessList';

interface User {
  username: string;
}

export function UsersTab() {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  const [edited, setEdited] = useState<User | 'new' | null>(null);
  const admins = useQuery({
    queryKey: ['access', 'admins'],
    queryFn: () =>
      listRoles({ role: ADMIN_ROLE, username: '', search: 'blur', pageNo: 1, pageSize: 1000 }),
  }).data?.pageItems;
  const isAdmin = ({ username }: User) =>
    admins?.some((one) => one.role === ADMIN_ROLE && one.username === username);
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
  return (
    <>
      <AccessList<User>
        name="users"
        load={(page, username) => listUsers({ ...page, username })}
        searched="User"
        empty="No user has such a name."
        add="New user"
        onAdd={() => setEdited('new')}
        columns={[
          {
            title: t('User'),
            render: (_, one) => (
              <span className="marked">
                <Name text={one.username} />
                {isAdmin(one) && <Tag>{t('Administrator')}</Tag>}
              </span>
            ),
          },
        ]}
        actions={(one) => (
          <>
            {!isExternal(one.username) && (
              <Button type="link" size="small" onClick={() => setEdited(one)}>
                {t('New password')}
              </Button>
            )}
            {isAdmin(one) === false && (
              <Button type="link" size="small" danger onClick={() => remove(one)}>
                {t('Delete')}
              </Button>
            )}
          </>
        )}
      />
      {edited !== null && (
        <UserDialog user={edited === 'new' ? null : edited} onClose={() => setEdited(null)} />
      )}
    </>
  );
}

interface Values {
  username: string;
  password: string;
}

function UserDialog({ user, onClose }: { user: User | null; onClose: () => void }) {
  const { t } = useTranslation();
  return (
    <FormDialog<Values>
      title={user ? plain(user.username) : t('New user')}
      button={user ? 'Save' : 'Create'}
      done={user ? 'Saved' : 'Created'}
      change={({ username, password }) =>
        user ? changePassword(user.username, password) : createUser(username, password)
      }
      onClose={onClose}
    >
      {!user && (
        <Form.Item name="username" label={t('User')} rules={[{ required: true }]}>
          <Input autoFocus autoComplete="off" />
        </Form.Item>
      )}
      <Form.Item name="password" label={t('Password')} rules={[{ required: true }]}>
        <Input.Password autoFocus={user !== null} autoComplete="new-password" />
      </Form.Item>
    </FormDialog>
  );
}
