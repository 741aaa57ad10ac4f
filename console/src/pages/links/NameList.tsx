import { Button } from 'antd';
import { useState } from 'react';
import type { Names } from '../../api/links';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

const SHOWN = 10;

/** Shows the first names of a list, and the other known names on demand. */
export function NameList({ list: { names, count } }: { list: Names }) {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const shown = isOpen ? names : names.slice(0, SHOWN);
  if (count === 0) return null;
  return (
    <div className="note breaking">
      {plain(shown.join(', '))} {count > shown.length && t('and {count} more', { count: count - shown.length })}
      {names.length > SHOWN && (
        <Button type="link" size="small" onClick={() => setOpen(!isOpen)}>
          {isOpen ? t('Hide') : t('Show')}
        </Button>
      )}
    </div>
  );
}
