import { Modal, type ModalProps } from 'antd';
import { useEffect, useState } from 'react';

/**
 * Dialog that is open while it is rendered. Its end gives the focus back to where it was, or to the
 * page if that element is gone, so that the keyboard goes on from there. A click beside it does not
 * close it, which would lose what was typed.
 */
export function Dialog(props: Omit<ModalProps, 'open'>) {
  const [opener] = useState(() => document.activeElement);
  useEffect(
    () => () => {
      const isThere = opener instanceof HTMLElement && opener.checkVisibility();
      (isThere ? opener : document.querySelector('main'))?.focus({ preventScroll: true });
    },
    [opener],
  );
  return <Modal open mask={{ closable: false }} {...props} />;
}
