import { Alert, Button, Form, Input, Typography } from 'antd';
import { useState } from 'react';
import { createAdmin, logIn, type Login } from '../api/access';
import { ApiError } from '../api/http';
import { Logo } from '../app/Logo';
import { explain } from '../components/status/Failure';
import { LanguageButton } from '../components/navigation/LanguageButton';
import { RepeatPassword } from '../components/forms/RepeatPassword';
import { SignOn } from '../components/SignOn';
import { useTranslation } from '../i18n';

interface Props {
  /** Whether the password of the first administrator is still to be set. */
  needsAdmin?: boolean;
  onLogin: (login: Login) => void;
}

interface Values {
  username: string;
  password: string;
}

const FIRST_ADMIN = 'nacos';

export function LoginPage(props: Props) {
  return (
    <main className="login">
      <div className="login-form">
        <div className="login-brand">
          <Logo size={40} />
          <h1>Pharos</h1>
        </div>
        {!props.needsAdmin && <SignOn />}
        <LoginForm {...props} />
        <LanguageButton />
      </div>
    </main>
  );
}

interface FormProps extends Props {
  /** User whose login has ended; another one has to log out first. */
  username?: string;
  onLogOut?: () => void;
}

export function LoginForm({ needsAdmin = false, username: known, onLogin, onLogOut }: FormProps) {
  const { t } = useTranslation();
  const [failure, setFailure] = useState('');
  const [isBusy, setBusy] = useState(false);

  const submit = async ({ username, password }: Values) => {
    setBusy(true);
    setFailure('');
    try {
      if (needsAdmin) await createAdmin(password);
      onLogin(await logIn(needsAdmin ? FIRST_ADMIN : username, password));
    } catch (error) {
      const refused = error instanceof ApiError && error.coded?.values['topic'] === 'password';
      setFailure(refused ? t('The name or the password is wrong.') : explain(error, t));
    } finally {
      setBusy(false);
    }
  };

  return (
    <Form<Values>
      name="login"
      layout="vertical"
      size="large"
      requiredMark={false}
      initialValues={{ username: known }}
      onFinish={submit}
    >
      {needsAdmin && (
        <Typography.Paragraph type="secondary">
          {t('Choose the password of the first administrator. Its name is nacos.')}
        </Typography.Paragraph>
      )}
      {!needsAdmin && (
        <Form.Item name="username" label={t('User')} rules={[{ required: true, message: '' }]}>
          <Input autoFocus={known === undefined} readOnly={known !== undefined} autoComplete="username" />
        </Form.Item>
      )}
      <Form.Item name="password" label={t('Password')} rules={[{ required: true, message: '' }]}>
        <Input.Password
          autoFocus={known !== undefined}
          autoComplete={needsAdmin ? 'new-password' : 'current-password'}
        />
      </Form.Item>
      {needsAdmin && <RepeatPassword />}
      {failure !== '' && <Alert type="error" showIcon title={failure} className="gap-below" />}
      <Button type="primary" htmlType="submit" loading={isBusy} block>
        {needsAdmin ? t('Set the password and log in') : t('Log in')}
      </Button>
      {onLogOut && (
        <Button type="link" size="middle" className="gap-above" block onClick={onLogOut}>
          {t('Log out, and discard what I have typed')}
        </Button>
      )}
      {!needsAdmin && !onLogOut && (
        <Typography.Paragraph type="secondary" className="login-help">
          {t('No password? On the machine of a node, this makes a new one:')} <code>pharos user reset nacos</code>
        </Typography.Paragraph>
      )}
    </Form>
  );
}
