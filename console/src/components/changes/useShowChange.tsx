import { useQueryClient } from '@tanstack/react-query';
import { App } from 'antd';
import { lazy, Suspense, useCallback } from 'react';
import { ChangedError, isConflict } from '../../api/versions';
import { useTranslation } from '../../i18n';

const Difference = lazy(() => import('./Difference'));

/** Returns a function that shows a colleague's change. The function returns false for any other error. */
export function useShowChange(): (error: unknown) => boolean {
  const queries = useQueryClient();
  const { modal } = App.useApp();
  const { t } = useTranslation();
  return useCallback(
    (error) => {
      if (!isConflict(error)) return false;
      void queries.invalidateQueries();
      modal.warning({
        title: t('Nothing was saved'),
        width: 900,
        okText: t('Close'),
        content: (
          <>
            <p>{t('Somebody has made a change since you opened this. Check the current version, and try again.')}</p>
            <Suspense>{error instanceof ChangedError && <Difference change={error} />}</Suspense>
          </>
        ),
      });
      return true;
    },
    [queries, modal, t],
  );
}
