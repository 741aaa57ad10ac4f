import { App } from 'antd';
import { ApiError } from '../../api/http';
import { useTranslation } from '../../i18n';
import { plain } from '../text';

/**
 * Returns a function that makes a change. If the server says that the change would delete,
 * overwrite or disclose something, the function shows what, and asks before it forces the change.
 */
export function useRiskyChange() {
  const { modal } = App.useApp();
  const { t } = useTranslation();
  return async <T>(change: (force: boolean) => Promise<T>): Promise<T> => {
    try {
      return await change(false);
    } catch (error) {
      if (!(error instanceof ApiError) || error.coded?.code !== 'unconfirmed') throw error;
      const isConfirmed = await modal.confirm({
        title: t('Go on anyway?'),
        content: plain(t.error(error.coded)),
        okText: t('Go on'),
        okButtonProps: { danger: true },
        cancelText: t('Cancel'),
        focusable: { autoFocusButton: 'cancel' },
        width: 560,
      });
      if (!isConfirmed) throw new Error(t('Nothing was changed.'), { cause: error });
      return change(true);
    }
  };
}
