import { PlusOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { App, Button, Form, Input } from 'antd';
import { useState } from 'react';
import {
  createNamespace,
  listNamespaces,
  namespaceSubject,
  readNamespace,
  removeNamespace,
  updateNamespace,
  type NamespaceText,
  type SeenNamespace,
} from '../api/cluster';
import { listConfigs, listGrayOnly } from '../api/configs';
import { protectionSubject, unprotect } from '../api/review';
import { listServices } from '../api/services';
import type { Namespace } from '../api/types';
import { orNew, unlessChanged } from '../api/versions';
import { protectionOf, useScope, useSession } from '../app/session';
import { useSeen } from '../components/changes/useSeen';
import { DataTable } from '../components/DataTable';
import { explain } from '../components/status/Failure';
import { FormDialog } from '../components/forms/FormDialog';
import { Heading } from '../components/navigation/Heading';
import { Name } from '../components/Name';
import { nameRule, unusedRule } from '../components/forms/nameRules';
import { ProtectedTag } from '../components/NamespaceTag';
import { pathIn } from '../components/navigation/paths';
import { plain } from '../components/text';
import { useConfirm } from '../components/actions/useConfirm';
import { useTranslation } from '../i18n';
import { ProtectionDialog } from './namespaces/ProtectionDialog';

const idOf = (one: Namespace) => one.namespace || 'public';

const isUsed = async (id: string) => (await listNamespaces()).some((one) => idOf(one) === id);

/**
 * Shows the number of configurations, excluding internal configurations. The Nacos API counts them, so they are
 * subtracted here. If the user may not read the namespace, the API's count is shown.
 */
function ConfigCount({ namespace }: { namespace: Namespace }) {
  const namespaceId = idOf(namespace);
  const isReadable = useScope().namespaces.some((one) => idOf(one) === namespaceId);
  const internal = useQuery({
    // A key that begins with 'configs' would reload every row after each change of any configuration.
    queryKey: ['internal configs', namespaceId, namespace.configCount],
    queryFn: ({ signal }) => listConfigs({ namespaceId, internal: true, pageNo: 1, pageSize: 1 }, signal),
    enabled: isReadable && namespace.configCount > 0,
  });
  if (internal.isLoading) return null;
  return Math.max(0, namespace.configCount - (internal.data?.totalCount ?? 0));
}

export default function NamespacesPage() {
  const { t } = useTranslation();
  const { isAdmin } = useSession();
  const { message, modal } = App.useApp();
  const confirm = useConfirm('server');
  const scope = useScope();
  const [protectedId, setProtectedId] = useState<string | null>(null);
  const [edited, setEdited] = useState<SeenNamespace | 'new' | null>(null);
  const namespaces = useQuery({ queryKey: ['configs', 'namespaces'], queryFn: listNamespaces });

  const remove = async (one: Namespace) => {
    const name = plain(one.namespaceShowName);
    const namespaceId = one.namespace;
    const seen = await readNamespace(namespaceId);
    const [services, grayOnly] = await Promise.all([
      listServices({ namespaceId, pageNo: 1, pageSize: 1 }),
      listGrayOnly(namespaceId, 1),
    ]);
    const configs = seen.configCount + grayOnly.totalCount;
    if (configs + services.totalCount > 0) {
      modal.info({
        title: t('{name} cannot be deleted yet', { name }),
        content: t(
          'It still has {configs} {configs:configuration|configurations} and {services} {services:service|services}. Delete them first. The count includes gray releases without a main version, and the internal configurations of MCP servers, agents, skills and prompts.',
          {
            configs,
            services: services.totalCount,
          },
        ),
        okText: t('Close'),
      });
      return;
    }
    confirm({
      title: t('Delete {name}?', { name }),
      effect: t('It has no configurations and no services.'),
      button: 'Delete',
      done: 'Deleted',
      change: () => unlessChanged(namespaceSubject(namespaceId), seen, removeNamespace),
    });
  };
  const fail = (error: unknown) => void message.error(explain(error, t));
  const askUnprotect = (one: Namespace) =>
    confirm({
      title: t('End the protection of {name}?', { name: plain(one.namespaceShowName) }),
      effect: t('Everybody who may write there can then publish without an approval, also the requests that wait.'),
      button: 'Unprotect',
      done: 'Saved',
      change: () =>
        unlessChanged(protectionSubject(idOf(one)), protectionOf(scope, idOf(one)), (seen) =>
          unprotect(idOf(one), seen),
        ),
    });

  const protectionCell = (one: Namespace) => {
    const protection = protectionOf(scope, idOf(one));
    return (
      <>
        {protection && <ProtectedTag color={protection.color}>{t('protected')}</ProtectedTag>}
        {isAdmin && (
          <Button type="link" size="small" onClick={() => setProtectedId(idOf(one))}>
            {protection ? t('Settings …') : t('Protect …')}
          </Button>
        )}
        {isAdmin && protection && (
          <Button type="link" size="small" onClick={() => askUnprotect(one)}>
            {t('Unprotect')}
          </Button>
        )}
        {protection && protection.exemptRoles.length > 0 && (
          <div className="muted breaking">
            {t('Exempt: {roles}', { roles: plain(protection.exemptRoles.join(', ')) })}
          </div>
        )}
      </>
    );
  };

  return (
    <>
      <Heading
        title={t('Namespaces')}
        note={t('Each has its own services and configurations; clients choose one by its ID.')}
      >
        {isAdmin && (
          <Button type="primary" icon={<PlusOutlined />} onClick={() => setEdited('new')}>
            {t('New namespace')}
          </Button>
        )}
      </Heading>
      <DataTable<Namespace>
        query={namespaces}
        rowKey="namespace"
        empty=""
        columns={[
          {
            title: t('Name'),
            render: (_, one) => (
              <>
                <Name text={one.namespaceShowName} to={pathIn('/configs', idOf(one))} />
                <span className="muted narrow-only">{plain(idOf(one))}</span>
              </>
            ),
          },
          { title: 'ID', responsive: ['sm'], render: (_, one) => <Name text={idOf(one)} /> },
          {
            title: t('Description'),
            responsive: ['md'],
            render: (_, one) => <Name text={one.type === 0 ? t('The default namespace') : (one.namespaceDesc ?? '')} />,
          },
          { title: t('Protection'), render: (_, one) => protectionCell(one) },
          {
            title: t('Configurations'),
            align: 'right',
            responsive: ['sm'],
            render: (_, one) => <ConfigCount namespace={one} />,
          },
          {
            key: 'actions',
            align: 'right',
            render: (_, one) =>
              isAdmin &&
              one.type !== 0 && (
                <>
                  <Button type="link" size="small" onClick={() => readNamespace(one.namespace).then(setEdited, fail)}>
                    {t('Edit')}
                  </Button>
                  <Button type="link" size="small" danger onClick={() => remove(one).catch(fail)}>
                    {t('Delete')}
                  </Button>
                </>
              ),
          },
        ]}
      />
      {protectedId !== null && <ProtectionDialog namespaceId={protectedId} onClose={() => setProtectedId(null)} />}
      {edited !== null && (
        <NamespaceDialog namespace={edited === 'new' ? null : edited} onClose={() => setEdited(null)} />
      )}
    </>
  );
}

interface DialogProps {
  namespace: SeenNamespace | null;
  onClose: () => void;
}

function NamespaceDialog({ namespace: opened, onClose }: DialogProps) {
  const { t } = useTranslation();
  const [namespace, save] = useSeen(opened, orNew(namespaceSubject(opened?.namespace ?? '')));
  // The selector of namespaces shows only their names.
  const isNameUsed = async (name: string) =>
    name !== namespace?.namespaceShowName && (await listNamespaces()).some((one) => one.namespaceShowName === name);
  return (
    <FormDialog<NamespaceText & { id: string }>
      title={namespace ? plain(namespace.namespaceShowName) : t('New namespace')}
      button={namespace ? 'Save' : 'Create'}
      done={namespace ? 'Saved' : 'Created'}
      initialValues={{
        id: '',
        namespaceName: namespace?.namespaceShowName ?? '',
        namespaceDesc: namespace?.namespaceDesc ?? '',
      }}
      change={({ id, ...text }) =>
        namespace ? save(() => updateNamespace(namespace, text)) : createNamespace(id, text)
      }
      onClose={onClose}
    >
      <Form.Item
        name="namespaceName"
        label={t('Name')}
        rules={[{ required: true, whitespace: true }, { max: 256 }, unusedRule(isNameUsed, t)]}
      >
        <Input autoFocus />
      </Form.Item>
      {!namespace && (
        <Form.Item
          name="id"
          label="ID"
          rules={[nameRule('namespace', t), unusedRule(isUsed, t, 'This ID is already in use. Enter another ID.')]}
          extra={t('Letters, digits, - and _; it cannot be changed later. Empty: a random one.')}
        >
          <Input />
        </Form.Item>
      )}
      <Form.Item name="namespaceDesc" label={t('Description')} rules={[{ max: 256 }]}>
        <Input />
      </Form.Item>
    </FormDialog>
  );
}
