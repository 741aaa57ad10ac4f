import { PlusOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Tabs } from 'antd';
import { useState } from 'react';
import { listEntries, type Entry, type Kind, type Row } from '../api/ai';
import { listAssets, type AssetKind } from '../api/assets';
import type { Page } from '../api/types';
import { useScope } from '../app/session';
import { DataTable } from '../components/DataTable';
import { Heading } from '../components/navigation/Heading';
import { Name } from '../components/Name';
import { InNamespace } from '../components/NamespaceTag';
import { SearchField } from '../components/forms/SearchField';
import { useUrlState } from '../components/navigation/useUrlState';
import { useTranslation } from '../i18n';
import { AssetDetails } from './ai/AssetDetails';
import { PromptDialog } from './ai/PromptDialog';
import { SkillDialog } from './ai/SkillDialog';
import { useWriteAccess } from './ai/useWriteAccess';
import { VersionDetails } from './ai/VersionDetails';
import { VersionDialog } from './ai/VersionDialog';

const INITIAL = { tab: 'mcp', name: '', pageNo: 1, pageSize: 20 };

const NEW = {
  mcp: 'New MCP server',
  agents: 'New agent',
  skills: 'Upload a skill',
  prompts: 'New prompt',
} as const;

/** Lists and manages MCP servers, agents, skills and prompts. */
export default function AiPage() {
  const { t } = useTranslation();
  const [{ tab }, setState] = useUrlState(INITIAL);
  const kind = Object.hasOwn(NEW, tab) ? (tab as keyof typeof NEW) : 'mcp';
  const access = useWriteAccess(kind);
  const [isCreating, setCreating] = useState(false);
  const close = () => setCreating(false);
  return (
    <>
      <Heading title={<InNamespace>{t('AI registry')}</InNamespace>}>
        {access === 'allowed' && (
          <Button type="primary" icon={<PlusOutlined aria-hidden />} onClick={() => setCreating(true)}>
            {t(NEW[kind])}
          </Button>
        )}
      </Heading>
      {access === 'protected' && (
        <Alert
          type="info"
          title={t(
            'This namespace is protected. To change anything on this page, you need a role that is exempt from the protection.',
          )}
        />
      )}
      {isCreating && (kind === 'mcp' || kind === 'agents') && <VersionDialog kind={kind} onClose={close} />}
      {isCreating && kind === 'skills' && <SkillDialog onClose={close} />}
      {isCreating && kind === 'prompts' && <PromptDialog onClose={close} />}
      <Tabs
        activeKey={kind}
        onChange={(next) => setState({ tab: next })}
        destroyOnHidden
        items={[
          { key: 'mcp', label: t('MCP servers'), children: <Entries kind="mcp" /> },
          { key: 'agents', label: t('Agents'), children: <Entries kind="agents" /> },
          { key: 'skills', label: t('Skills'), children: <Entries kind="skills" /> },
          { key: 'prompts', label: t('Prompts'), children: <Entries kind="prompts" /> },
        ]}
      />
    </>
  );
}

function Entries({ kind }: { kind: Kind | AssetKind }) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const [{ name, pageNo, pageSize }, setState] = useUrlState(INITIAL);
  const isAsset = kind === 'skills' || kind === 'prompts';
  const filter = { namespaceId, name, pageNo, pageSize };
  const entries = useQuery({
    queryKey: ['configs', 'ai', kind, filter],
    queryFn: (): Promise<Page<Row>> => (isAsset ? listAssets(kind, filter) : listEntries(kind, filter)),
  });
  return (
    <>
      <div className="filters">
        <SearchField main value={name} label={t('Name')} onSearch={(wanted) => setState({ name: wanted })} />
      </div>
      <DataTable<Row>
        query={entries}
        paging={filter}
        onPage={setState}
        rowKey="id"
        tableLayout="fixed"
        empty={
          name === ''
            ? t('None here yet. Publish with this console, a Nacos 3 client or the admin API.')
            : t('No name fits. Search for less, or in another namespace.')
        }
        expandable={{
          expandRowByClick: true,
          columnTitle: <span className="unseen">{t('Details')}</span>,
          expandedRowRender: (entry, _, __, isOpen) =>
            isOpen &&
            (isAsset ? (
              <AssetDetails kind={kind} name={entry.name} />
            ) : (
              <VersionDetails kind={kind} entry={entry as Entry} />
            )),
        }}
        columns={[
          { title: t('Name'), render: (_, one) => <Name text={one.name} /> },
          {
            title: t('Description'),
            className: 'minor',
            responsive: ['md'],
            width: '40%',
            render: (_, one) => <Name text={t.field(one, 'problem') || one.description} />,
          },
          { title: t('Latest version'), render: (_, one) => <Name text={one.latest} /> },
          { title: t('Online versions'), align: 'right', render: (_, one) => one.onlineCount },
        ]}
      />
    </>
  );
}
