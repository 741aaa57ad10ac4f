import { App, Button } from 'antd';
import { removeUnconfirmed } from '../../api/services';
import type { ServiceKey } from '../../api/types';
import { useSession } from '../../app/session';
import { useTranslation } from '../../i18n';
import { plain } from '../text';
import { useConfirm } from '../actions/useConfirm';

/** The button that removes the unconfirmed instances of one service, or of all services. */
export function RemoveUnconfirmed({ place }: { place?: ServiceKey }) {
  const { t } = useTranslation();
  const { modal } = App.useApp();
  const { canWrite, isAdmin } = useSession();
  const confirm = useConfirm(place ? 'namespace' : 'server');
  if (!(place ? canWrite : isAdmin)) return null;

  const change = async () => {
    const { removed, silentNodes } = await removeUnconfirmed(place);
    if (silentNodes.length === 0) return;
    modal.warning({
      title: t('Removed {count} unconfirmed {count:instance|instances}', { count: removed }),
      content: t('These nodes did not answer, so they may still list unconfirmed instances: {nodes}', {
        nodes: silentNodes.join(', '),
      }),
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
