import { Tabs } from 'antd';
import { useSession } from '../app/session';
import { Denied } from '../components/status/Failure';
import { Heading } from '../components/navigation/Heading';
import { OpenAccess } from '../components/status/OpenAccess';
import { useUrlState } from '../components/navigation/useUrlState';
import { useTranslation } from '../i18n';
import { AuditTab } from './access/AuditTab';
import { LoginReportTab } from './access/LoginReportTab';
import { RolesTab } from './access/RolesTab';
import { TokensTab } from './access/TokensTab';
import { UsersTab } from './access/UsersTab';

export default function AccessPage() {
  const { t } = useTranslation();
  const { isAdmin } = useSession();
  const [{ tab }, setState] = useUrlState({ tab: 'users' });
  if (!isAdmin) {
    return (
      <>
        <Heading title={t('Access')} />
        <Denied />
      </>
    );
  }
  return (
    <>
      <Heading title={t('Access')} note={t('Users have roles, and roles have permissions for namespaces or groups.')} />
      <OpenAccess className="gap-below" />
      <Tabs
        // Bookmarks may still name the former tab of permissions.
        activeKey={tab === 'permissions' ? 'roles' : tab}
        onChange={(next) => setState({ tab: next })}
        items={[
          { key: 'users', label: t('Users'), children: <UsersTab /> },
          { key: 'roles', label: t('Roles and permissions'), children: <RolesTab /> },
          { key: 'tokens', label: t('API tokens'), children: <TokensTab /> },
          { key: 'login-report', label: t('Login report'), children: <LoginReportTab /> },
          { key: 'audit', label: t('Audit'), children: <AuditTab /> },
        ]}
      />
    </>
  );
}
