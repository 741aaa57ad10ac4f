import { RollbackOutlined } from '@ant-design/icons';
import { Button, Tooltip } from 'antd';
import { lazy, Suspense } from 'react';
import type { ConfigKey } from '../../api/types';
import { resourceOf } from '../../app/rights';
import { useSession } from '../../app/session';
import { useTranslation } from '../../i18n';

/** The change of a configuration from which a rollback starts. */
export interface Origin extends ConfigKey {
  at: number;
  /** The number of the history entry, which names the change without any clock. */
  entry?: number;
  user: string;
}

// The dialog needs the editor, which the overview should not have to load.
const RollbackDialog = lazy(async () => ({ default: (await import('./RollbackDialog')).RollbackDialog }));

interface ButtonProps {
  origin: Origin;
  onClick: (origin: Origin) => void;
  /** Whether there is room only for an icon. */
  isCompact?: boolean;
}

/** Offers a rollback to the users who may change the configuration. */
export function GoBackButton({ origin, onClick, isCompact = false }: ButtonProps) {
  const { t } = useTranslation();
  const { mayWrite } = useSession();
  if (!mayWrite(resourceOf('config', { ...origin, name: origin.dataId }))) return null;
  const label = t('Go back to before this change');
  const shared = { size: 'small', icon: <RollbackOutlined aria-hidden />, onClick: () => onClick(origin) } as const;
  return isCompact ? (
    <Tooltip title={label}>
      <Button {...shared} type="text" aria-label={label} />
    </Tooltip>
  ) : (
    <Button {...shared}>{label}</Button>
  );
}

/** Shows the dialog while there is an origin. Render it outside the list, whose rows come and go. */
export function GoBack({ origin, onClose }: { origin: Origin | undefined; onClose: () => void }) {
  return <Suspense>{origin && <RollbackDialog origin={origin} onClose={onClose} />}</Suspense>;
}
