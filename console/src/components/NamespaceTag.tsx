import { ApartmentOutlined, LockOutlined } from '@ant-design/icons';
import { Tag } from 'antd';
import type { ReactNode } from 'react';
import type { Color } from '../api/review';
import { protectionOf, useScope, type Scope } from '../app/session';
import { labelOf } from '../app/useAddressScope';
import { useTranslation } from '../i18n';

/** Names a namespace. Confirmations are drawn outside of the scope, so it cannot ask for it. */
export function NamespaceTag({ scope, id = scope.namespaceId }: { scope: Scope; id?: string }) {
  const { t } = useTranslation();
  const label = labelOf(scope.namespaces, id);
  const protection = protectionOf(scope, id);
  if (protection) {
    return <ProtectedTag color={protection.color}>{`${label} · ${t('protected')}`}</ProtectedTag>;
  }
  return (
    <Tag color="blue" className="namespace-tag" title={t('Namespace')} icon={<ApartmentOutlined aria-hidden />}>
      {label}
    </Tag>
  );
}

/** Tag in the colour of a protected namespace, with a lock for those who do not see colours. */
export function ProtectedTag({ color, children }: { color: Color; children: ReactNode }) {
  return (
    <Tag className="namespace-tag protected" data-color={color} icon={<LockOutlined aria-hidden />}>
      {children}
    </Tag>
  );
}

/** A title, followed by the namespace that it is about: that of the page, unless one is named. */
export function InNamespace({ id, children }: { id?: string; children: ReactNode }) {
  const scope = useScope();
  return (
    <>
      {children} <NamespaceTag scope={scope} id={id ?? scope.namespaceId} />
    </>
  );
}
