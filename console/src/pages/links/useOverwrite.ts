import type { ReactNode } from 'react';
import { overwrite } from '../../api/links';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation } from '../../i18n';

/** Returns a function that asks for confirmation, and then tells a link to overwrite configurations. */
export function useOverwrite() {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  return (link: string, items: string[], title: string, effect: ReactNode) =>
    confirm({
      title,
      effect,
      button: 'Overwrite',
      done: 'The link has started to overwrite',
      change: async () => {
        const { configurations } = await overwrite(link, items);
        if (configurations.length === 0) {
          throw new Error(t('Nothing was overwritten, because the link no longer reports this conflict.'));
        }
      },
    });
}
