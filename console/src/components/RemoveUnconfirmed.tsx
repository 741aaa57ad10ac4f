import { App, Button } from 'antd';
import { removeUnconfirmed } from '../api/services';
import type { ServiceKey } from '../api/types';
import { useSession } from '../app/session';
import { useTranslation, type Text } from '../i18n';
import { plain } from './text';
import { useConfirm } from './useConfirm';

/** The button that removes the unconfirmed instances of one service, or of all services. */
export function RemoveUnconfirmed({ place }: { place?: ServiceKey }) {
  const { t } = useTranslation();
  const { modal } = App.useApp();
  const { canWrite, isAdmin } = useSession();
  const confirm = useConfirm(place ? 'namespace' : 'server');
  if (!(place ? canWrite : isAdmin)) return null;

  const about = (nodes: string[], text: Text) => nodes.length > 0 && <p>{t(text, { nodes: nodes.join(', ') })}</p>;
  const change = async () => {
    const { removed, silentNodes, olderNodes } = await removeUnconfirmed(place);
    if (silentNodes.length + olderNodes.length === 0) return;
    modal.warning({
      title: t('Removed {count} unconfirmed {count:instance|instances}', { count: removed }),
      content: (
        <>
          {about(silentNodes, 'These nodes did not answer, so they may still list unconfirmed instances: {nodes}')}
          {about(
            olderNodes,
            'These nodes run an older release, so they remove the instances of their clients after the usual timeouts: {nodes}',
          )}
        </>
      ),
    });
  };
  const ask = () =>
    confirm({
      title: place
        ? t('Remove the unconfirmed instances of {name}?', { name: plain(place.serviceName) })
        : t('Remove the unconfirmed instances of all services?'),
      effect: t(
        'Do this only if you know that the instances are dead. A living instance gets no calls until its client registers again, so a service may have no instance left.',
      ),
      button: 'Remove',
      done: 'The instances are removed',
      change,
    });
  return (
    <Button size="small" onClick={ask}>
      {t('Remove unconfirmed instances')}
    </Button>
  );
}
