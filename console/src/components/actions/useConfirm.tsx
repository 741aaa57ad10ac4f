import { App } from 'antd';
import type { ReactNode } from 'react';
import { useScope } from '../../app/session';
import { useTranslation, type Text } from '../../i18n';
import { NamespaceTag } from '../NamespaceTag';
import { useAction } from './useAction';

interface Question {
  title: string;
  /** Description of what the action affects. */
  effect: ReactNode;
  button: Text;
  change: () => Promise<unknown>;
  done: Text;
  /** True unless it is said. */
  isDangerous?: boolean;
}

/**
 * Returns a function that asks before a change that cannot be taken back.
 *
 * @param reach where the change is made; the question names the namespace
 */
export function useConfirm(reach: 'namespace' | 'server' = 'namespace'): (question: Question) => void {
  const { modal } = App.useApp();
  const { t } = useTranslation();
  const scope = useScope();
  const run = useAction();
  return ({ title, effect, button, change, done, isDangerous = true }) => {
    modal.confirm({
      title: (
        <>
          {title} {reach === 'namespace' && <NamespaceTag scope={scope} />}
        </>
      ),
      content: effect,
      okText: t(button),
      okButtonProps: { danger: isDangerous },
      cancelText: t('Cancel'),
      focusable: { autoFocusButton: 'cancel' },
      width: 480,
      onOk: () => run(change, done),
    });
  };
}
