import { ArrowLeftOutlined } from '@ant-design/icons';
import { useEffect, useRef, type ReactNode } from 'react';
import { Link } from 'react-router';
import { useScope } from '../../app/session';
import { useTranslation } from '../../i18n';
import { listPath } from './paths';

interface Props {
  title: ReactNode;
  /** List to go back to. */
  back?: string;
  note?: ReactNode;
  children?: ReactNode;
}

/** Title of a page, with its actions at the right. It also names the browser's tab. */
export function Heading({ title, back, note, children }: Props) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const parts = [...(heading.current?.childNodes ?? [])].map((part) => part.textContent?.trim());
    document.title = [...parts, 'Pharos'].filter(Boolean).join(' · ');
  });
  return (
    <div className="heading">
      {back !== undefined && (
        <Link to={listPath(back, namespaceId)} className="back" aria-label={t('Back')}>
          <ArrowLeftOutlined />
        </Link>
      )}
      <div className="heading-text">
        <h1 ref={heading}>{title}</h1>
        {note !== undefined && <div className="note">{note}</div>}
      </div>
      <div className="actions">{children}</div>
    </div>
  );
}
