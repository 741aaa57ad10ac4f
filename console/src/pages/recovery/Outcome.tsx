import { Alert } from 'antd';
import { Link } from 'react-router';
import type { RecoveryResult } from '../../api/recovery';
import { requestPath } from '../../components/navigation/paths';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

const SKIPPED_SHOWN = 20;

export type NamespaceResult = RecoveryResult & { namespaceId: string };

/** The change requests of the recovery of one namespace, and the configurations that it has left out. */
export function Outcome({ namespaceId, requests, skipped }: NamespaceResult) {
  const { t } = useTranslation();
  const namespace = plain(namespaceId);
  return (
    <>
      {requests.map(({ id, changeCount: count, published }) => (
        <Alert
          key={id}
          showIcon
          type={published ? 'success' : 'warning'}
          title={
            <Link to={requestPath({ namespaceId, id })}>
              {published
                ? t('Request {id} has recovered {count} {count:configuration|configurations} in {namespace}.', {
                    id,
                    count,
                    namespace,
                  })
                : t('Request {id} needs the approval of a second user, because {namespace} is protected.', {
                    id,
                    namespace,
                  })}
            </Link>
          }
        />
      ))}
      {skipped.length > 0 && (
        <Alert
          showIcon
          type="error"
          title={t('Not recovered in {namespace}', { namespace })}
          description={
            <>
              {skipped.slice(0, SKIPPED_SHOWN).map((one) => (
                <div key={`${one.groupName}/${one.dataId}`}>
                  {plain(`${one.groupName}/${one.dataId}: ${t.field(one, 'reason')}`)}
                </div>
              ))}
              {skipped.length > SKIPPED_SHOWN && t('and {count} more', { count: skipped.length - SKIPPED_SHOWN })}
            </>
          }
        />
      )}
    </>
  );
}
