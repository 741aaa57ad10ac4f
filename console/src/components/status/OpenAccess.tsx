import { useQuery } from '@tanstack/react-query';
import { Alert } from 'antd';
import { readState } from '../../api/cluster';
import { useTranslation } from '../../i18n';

/** Returns whether the APIs for clients can be used without a login. */
export function useOpenAccess(): boolean {
  const { data } = useQuery({ queryKey: ['state'], queryFn: readState, enabled: false });
  return data?.auth_enabled === 'false';
}

/** Warns that permissions do not apply to clients, unless clients have to log in. */
export function OpenAccess({ className = '', type = 'warning' }: { className?: string; type?: 'info' | 'warning' }) {
  const { t } = useTranslation();
  if (!useOpenAccess()) return null;
  return (
    <Alert
      type={type}
      showIcon
      className={`compact ${className}`}
      title={t('Clients need no login, so permissions do not apply to them.')}
      description={t(
        'Anybody in the trusted networks can change services, and can read a configuration whose name they know. They can also change it, unless its namespace is protected. To require a login, give your clients accounts, and set nacos.core.auth.enabled=true on all nodes.',
      )}
    />
  );
}
