import { PlusOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Tabs } from 'antd';
import { useState } from 'react';
import { listEntries, type Entry, type Kind } from '../api/ai';
import { useScope } from '../app/session';
import { DataTable } from '../components/DataTable';
import { Heading } from '../components/Heading';
import { Name } from '../components/Name';
import { InNamespace } from '../components/NamespaceTag';
import { SearchField } from '../components/SearchField';
import { useUrlState } from '../components/useUrlState';
import { useTranslation } from '../i18n';
import { useWriteAccess } from './ai/useWriteAccess';
import { VersionDetails } from './ai/VersionDetails';
import { VersionDialog } from './ai/VersionDialog';

const INITIAL = { tab: 'mcp', name: '', pageNo: 1, pageSize: 20 };

/** Lists and manages MCP servers and agents. */
export default function AiPage() {
  const { t } = useTranslation();
  const [{ tab }, setState] = useUrlState(INITIAL);
  const kind = tab === 'agents' ? tab : 'mcp';
  const access = useWriteAccess(kind);
  const [isCreating, setCreating] = useState(false);
  return (
    <>
      <Heading title={<InNamespace>{t('MCP and agents')}</InNamespace>}>
        {access === 'allowed' && (
          <Button
            type="primary"
            icon={<PlusOutlined aria-hidden />}
            onClick={() => setCreating(true)}
          >
            {kind === 'mcp' ? t('New MCP server') : t('New agent')}
          </Button>
        )}
      </Heading>
      {access === 'protected' && (
        <Alert
          type="info"
          title={t(
            'This namespace is protected. To change MCP servers and agents here, you need a role that is exempt from the protection.',
          )}
        />
      )}
      {isCreating && <VersionDialog kind={kind} onClose={() => setCreating(false)} />}
      <Tabs
        activeKey={kind}
        onChange={(next) => setState({ tab: next })}
        destroyOnHidden
        items={[
          { key: 'mcp', label: t('MCP servers'), children: <Entries kind="mcp" /> },
          { key: 'agents', label: t('Agents'), children: <Entries kind="agents" /> },
        ]}
      />
    </>
  );
}

function Entries({ kind }: { kind: Kind }) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const [{ name, pageNo, pageSize }, setState] = useUrlState(INITIAL);
  const filter = { namespaceId, name, pageNo, pageSize };
  const entries = useQuery({
    queryKey: ['configs', 'ai', kind, filter],
    queryFn: () => listEntries(kind, filter),
  });
  return (
    <>
      <div className="filters">
        <SearchField
          main
          value={name}
          label={t('Name')}
          onSearch={(wanted) => setState({ name: wanted })}
        />
      </div>
      <DataTable<Entry>
        query={entries}
        paging={filter}
        onPage={setState}
        rowKey="id"
        tableLayout="fixed"
        empty={
          name === ''
            ? t('None here yet. Publish with this console, a Nacos 3.1 client or the admin API.')
            : t('No name fits. Search for less, or in another namespace.')
        }
        expandable={{
          expandRowByClick: true,
          columnTitle: <span className="unseen">{t('Details')}</span>,
          expandedRowRender: (entry, _, __, isOpen) =>
            isOpen && <VersionDetails kind={kind} entry={entry} />,
        }}
        columns={[
          { title: t('Name'), render: (_, one) => <Name text={one.name} /> },
          {
            title: t('Description'),
            className: 'minor',
            responsive: ['md'],
            width: '40%',
            render: (_, one) => <Name text={one.description} />,
          },
          { title: t('Latest version'), render: (_, one) => <Name text={one.latest} /> },
          { title: t('Versions'), align: 'right', render: (_, one) => one.versions.length },
        ]}
      />
    </>
  );
}
