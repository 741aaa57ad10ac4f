import { Button } from 'antd';
import type { LinkOptions } from '../../api/links';
import { useTranslation } from '../../i18n';
import { NameList } from './NameList';
import { useOverwrite } from './useOverwrite';

/** Overwrites configurations that differ, in the direction in which the link copies. */
export function OverwriteButton({ link, names }: { link: LinkOptions; names: string[] }) {
  const { t } = useTranslation();
  const ask = useOverwrite();
  const count = names.length;
  const title = t('Overwrite {count} {count:configuration|configurations}?', { count });
  const effect = (
    <div className="remarks">
      {link.configurations === 'to'
        ? t('The version of this cluster replaces the version of the other side.')
        : t('The version of the other side replaces the version of this cluster.')}
      <NameList list={{ names, count }} />
    </div>
  );
  return (
    <Button size="small" danger onClick={() => ask(link.name, names, title, effect)}>
      {t('Overwrite')}
    </Button>
  );
}
