import { KeyOutlined, LogoutOutlined } from '@ant-design/icons';
import { App, Button, Dropdown, Form, Input } from 'antd';
import { useState } from 'react';
import { changeOwnPassword, isExternal, logIn, logOut } from '../api/access';
import { explain } from '../components/status/Failure';
import { FormDialog } from '../components/forms/FormDialog';
import { RepeatPassword } from '../components/forms/RepeatPassword';
import { plain } from '../components/text';
import { useTranslation } from '../i18n';
import { useDraftKeys } from './drafts';
import { useSession } from './session';

/** The user's name, with what every user may do to the own login. */
export function UserMenu() {
  const { t } = useTranslation();
  const { modal } = App.useApp();
  const { username, changeToken } = useSession();
  const drafts = useDraftKeys();
  const [isChanging, setChanging] = useState(false);

  // The browser forgets the token even if the nodes cannot end it.
  const endLogin = async () => {
    try {
      await logOut();
    } catch (error) {
      modal.warning({
        title: t('You are logged out in this browser, but your token stays valid until it expires'),
        content: explain(error, t),
      });
    }
    changeToken('');
  };

  const confirmLogout = () => {
    if (drafts.length === 0) {
      void endLogin();
      return;
    }
    modal.confirm({
      title: t('Log out, and discard your drafts?'),
      okText: t('Log out'),
      okButtonProps: { danger: true },
      cancelText: t('Cancel'),
      focusable: { autoFocusButton: 'cancel' },
      onOk: endLogin,
    });
  };

  return (
    <>
      <Dropdown
        trigger={['click']}
        autoFocus
        menu={{
          items: [
            isExternal(username)
              ? null
              : {
                  key: 'password',
                  icon: <KeyOutlined />,
                  label: t('Change my password'),
                  onClick: () => setChanging(true),
                },
            { key: 'out', icon: <LogoutOutlined />, label: t('Log out'), onClick: confirmLogout },
          ],
        }}
      >
        <Button type="text" className="user">
          {plain(username)}
        </Button>
      </Dropdown>
      {isChanging && (
        <FormDialog<{ old: string; password: string }>
          title={t('Change my password')}
          button="Save"
          done="Saved"
          change={async ({ old, password }) => {
            await changeOwnPassword(old, password);
            // A new password ends the tokens of the old one.
            changeToken((await logIn(username, password)).accessToken);
          }}
          onClose={() => setChanging(false)}
        >
          <Form.Item name="old" label={t('Current password')} rules={[{ required: true }]}>
            <Input.Password autoFocus autoComplete="current-password" />
          </Form.Item>
          <Form.Item name="password" label={t('The new password')} rules={[{ required: true }]}>
            <Input.Password autoComplete="new-password" />
          </Form.Item>
          <RepeatPassword />
        </FormDialog>
      )}
    </>
  );
}
