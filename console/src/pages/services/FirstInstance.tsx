import { useScope } from '../../app/session';
import { Code } from '../../components/Name';
import { useTranslation } from '../../i18n';

/** Says how to register something where nothing is. */
export function FirstInstance() {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const instance = new URL('v1/ns/instance', document.baseURI);
  instance.hash = '';
  instance.search = 'serviceName=hello&ip=127.0.0.1&port=8080';
  if (namespaceId !== 'public') instance.searchParams.set('namespaceId', namespaceId);
  return (
    <div className="first">
      <p>{t('No services here yet. Register an instance, and it appears at once:')}</p>
      <Code text={`curl -X PUT '${instance.href}'`} />
    </div>
  );
}
