import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { useTranslation } from '../../i18n';

interface Props {
  title: string;
  link?: string;
  children: ReactNode;
}

export function Panel({ title, link, children }: Props) {
  const { t } = useTranslation();
  return (
    <section className="card">
      <header>
        <b>{title}</b>
        {link !== undefined && (
          <span className="actions">
            <Link to={link}>{t('All details')}</Link>
          </span>
        )}
      </header>
      <div className="card-body">{children}</div>
    </section>
  );
}
