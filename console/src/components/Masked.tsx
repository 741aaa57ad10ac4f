import { EyeOutlined } from '@ant-design/icons';
import { Button } from 'antd';
import type { ReactNode } from 'react';
import { reveal, useIsMasked, type Names } from '../app/secrets';
import { useTranslation } from '../i18n';

/** Hides the content of a `cipher-` configuration until the user asks for it. */
export function Masked({ names, children }: { names: Names; children: ReactNode }) {
  const { t } = useTranslation();
  if (!useIsMasked(names)) return children;
  return (
    <div className="masked">
      <p className="muted">{t('This content is a secret, so it is hidden.')}</p>
      <Button icon={<EyeOutlined aria-hidden />} onClick={() => reveal(names)}>
        {t('Show the content')}
      </Button>
    </div>
  );
}
