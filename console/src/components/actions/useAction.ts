import { useQueryClient } from '@tanstack/react-query';
import { App } from 'antd';
import { useCallback } from 'react';
import { useTranslation, type Text } from '../../i18n';
import { useShowChange } from '../changes/useShowChange';
import { explain } from '../status/Failure';

/** Shows an error at a better place than a message would. Returns false if it has no place. */
type Show = (error: unknown) => boolean;

/** Returns a function that runs a change, says how it went, and renews what it made old. */
export function useAction() {
  const queries = useQueryClient();
  const { message } = App.useApp();
  const { t } = useTranslation();
  const showChange = useShowChange();
  return useCallback(
    async (change: () => Promise<unknown>, done: Text, show?: Show): Promise<boolean> => {
      try {
        await change();
      } catch (error) {
        if (!showChange(error) && !show?.(error)) void message.error({ content: explain(error, t), duration: 6 });
        return false;
      }
      void message.success(t(done));
      await queries.invalidateQueries();
      return true;
    },
    [queries, message, t, showChange],
  );
}
