import type { Schema } from '../../api/requests';
import { useTranslation } from '../../i18n';
import { plain } from '../text';

/** Names the services at a client's address, because many clients send no application name. */
export function ServicesAtAddress({ registered }: { registered: Schema<'RegisteredServices'> | undefined }) {
  const { t } = useTranslation();
  if (!registered) return null;
  const { services, count } = registered;
  const names = plain(services.map((one) => one.serviceName).join(', '));
  const all = services.map((one) => `${one.namespaceId}/${one.groupName}/${one.serviceName}`);
  return (
    <div className="muted" title={plain(all.join(', '))}>
      {t('Services at this address: {names}', { names })}
      {count > services.length && ` ${t('and {count} more', { count: count - services.length })}`}
    </div>
  );
}
