import { useQuery } from '@tanstack/react-query';
import { Alert, Form, Radio, Select } from 'antd';
import { useState } from 'react';
import { listRoles } from '../../api/access';
import { protect, protectionSubject, type Color } from '../../api/review';
import { protectionOf, useScope, useSession } from '../../app/session';
import { useSeen } from '../../components/changes/useSeen';
import { FormDialog } from '../../components/forms/FormDialog';
import { InNamespace, ProtectedTag } from '../../components/NamespaceTag';
import { useOpenAccess } from '../../components/status/OpenAccess';
import { plain, SEPARATORS } from '../../components/text';
import { useTranslation, type Text } from '../../i18n';

const COLORS: Record<Color, Text> = {
  red: 'Red',
  orange: 'Orange',
  purple: 'Purple',
  blue: 'Blue',
  green: 'Green',
};

const BINDINGS = 500;

interface Props {
  namespaceId: string;
  onClose: () => void;
}

/** Protects a namespace, or changes its protection; says beforehand what that means. */
export function ProtectionDialog({ namespaceId, onClose }: Props) {
  const { t } = useTranslation();
  const isOpen = useOpenAccess();
  const { username } = useSession();
  const [before, save] = useSeen(protectionOf(useScope(), namespaceId), protectionSubject(namespaceId));
  const [exempt, setExempt] = useState(before?.exemptRoles ?? []);
  const bindings = useQuery({
    queryKey: ['access', 'roles', 'names'],
    queryFn: () => listRoles({ pageNo: 1, pageSize: BINDINGS }),
  }).data;
  const roles = [...new Set(bindings?.pageItems.map((one) => one.role))];
  const knowsAll = bindings !== undefined && bindings.totalCount <= BINDINGS;
  const unknown = knowsAll ? exempt.filter((role) => !roles.includes(role)) : [];

  return (
    <FormDialog<{ color: Color; roles: string[] }>
      width={640}
      title={<InNamespace id={namespaceId}>{before ? t('Protection of') : t('Protect the namespace')}</InNamespace>}
      button={before ? 'Save' : 'Protect'}
      done="Saved"
      initialValues={{ color: before?.color ?? 'red', roles: before?.exemptRoles ?? [] }}
      change={(values) => save(() => protect(namespaceId, values.color, values.roles, before))}
      onClose={onClose}
    >
      <p>
        {t(
          'Its configurations then change only through change requests that a second user has approved. Reading and services stay as they are.',
        )}
      </p>
      {isOpen && <p>{t('Clients need no login, so anybody can still read this namespace.')}</p>}
      <Alert
        type="warning"
        className="gap-below compact"
        title={
          <ul className="affected">
            <li>
              {t(
                'Direct writes are refused on every API, and so are all writes without a login. Programs that publish here (pipelines, Dubbo, Sentinel) have to log in as a user of an exempt role.',
              )}
            </li>
            <li>{t('With a database, protection does not stop SQL or a Nacos on the same tables.')}</li>
            {username === '' && (
              <li>{t('This console has no login, so it can no longer change these configurations.')}</li>
            )}
          </ul>
        }
      />
      <Form.Item name="color" label={t('Colour')}>
        <Radio.Group
          aria-label={t('Colour')}
          options={(Object.keys(COLORS) as Color[]).map((color) => ({
            value: color,
            label: <ProtectedTag color={color}>{t(COLORS[color])}</ProtectedTag>,
          }))}
        />
      </Form.Item>
      <Form.Item
        name="roles"
        label={t('Exempt roles')}
        extra={t('Their users publish without an approval. Administrators are exempt only if their role is here.')}
      >
        <Select
          mode="tags"
          tokenSeparators={SEPARATORS}
          onChange={setExempt}
          options={roles.map((role) => ({ value: role, label: plain(role) }))}
        />
      </Form.Item>
      {unknown.length > 0 && (
        <Alert
          type="info"
          showIcon
          title={t('No user has the role {role} yet.', { role: plain(unknown.join(', ')) })}
        />
      )}
    </FormDialog>
  );
}
