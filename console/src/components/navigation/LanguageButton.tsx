import { GlobalOutlined } from '@ant-design/icons';
import { Button } from 'antd';
import { useLook } from '../../app/appearance';
import { catalogueAfter, useTranslation } from '../../i18n';

/** Switches to the next language. */
export function LanguageButton() {
  const next = catalogueAfter(useTranslation().language);
  const { setLanguage } = useLook();
  return (
    <Button type="text" icon={<GlobalOutlined />} onClick={() => setLanguage(next.language)} aria-label={next.name}>
      <span className="wide-only">{next.name}</span>
    </Button>
  );
}
