import { App, Modal, type ModalProps } from 'antd';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from '../../i18n';

/**
 * Dialog that is open while it is rendered. Its end gives the focus back to where it was, or to the
 * page if that element is gone, so that the keyboard goes on from there.
 *
 * The footer buttons close the dialog without asking. If the user has typed, Esc and the close
 * button ask first. A click outside does nothing.
 */
export function Dialog({ onCancel, ...props }: Omit<ModalProps, 'open'>) {
  const { t } = useTranslation();
  const { modal } = App.useApp();
  const [opener] = useState(() => document.activeElement);
  const hasTyped = useRef(false);
  useEffect(
    () => () => {
      const isThere = opener instanceof HTMLElement && opener.checkVisibility();
      (isThere ? opener : document.querySelector('main'))?.focus({ preventScroll: true });
    },
    [opener],
  );
  const cancel: ModalProps['onCancel'] = (event) => {
    const isButton = event.type === 'click' && (event.target as Element).closest('.ant-modal-footer');
    if (isButton || !hasTyped.current) {
      onCancel?.(event);
      return;
    }
    modal.confirm({
      title: t('Discard what you have typed?'),
      okText: t('Discard'),
      okButtonProps: { danger: true },
      cancelText: t('Keep editing'),
      focusable: { autoFocusButton: 'cancel' },
      onOk: () => onCancel?.(event),
    });
  };
  return (
    <Modal
      open
      mask={{ closable: false }}
      onCancel={cancel}
      modalRender={(content) => (
        // A radio button or a checkbox sends a plain Event.
        <div
          onInput={({ nativeEvent }) => (hasTyped.current ||= nativeEvent instanceof InputEvent)}
          onPaste={() => (hasTyped.current = true)}
        >
          {content}
        </div>
      )}
      {...props}
    />
  );
}
