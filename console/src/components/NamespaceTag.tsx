import { ApartmentOutlined } from '@ant-design/icons';
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import { useScope } from '../app/session';
import { useTranslation } from '../i18n';

/** Names a namespace. Confirmations are drawn outside of the scope, so it cannot ask for it. */
export function NamespaceTag({ label }: { label: string }) {
  const { t } = useTranslation();
  return (
    <Tag
      color="blue"
      className="namespace-tag"
      title={t('Namespace')}
      icon={<ApartmentOutlined aria-hidden />}
    >
      {label}
    </Tag>
  );
}

/** A title, followed by the namespace that it is about. */
export function InNamespace({ children }: { children: ReactNode }) {
  const { label } = useScope();
  return (
    <>
      {children} <NamespaceTag label={label} />
    </>
  );
}
