import { Checkbox, Form, Input } from 'antd';
import { useState } from 'react';
import { listEntries, type Kind } from '../../api/ai';
import { listVersions } from '../../api/aiEditing';
import { unlessChanged } from '../../api/versions';
import { useScope } from '../../app/session';
import { FormDialog } from '../../components/forms/FormDialog';
import { nameRule, unusedRule } from '../../components/forms/nameRules';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { AgentFields } from './AgentFields';
import { agentValues } from './agentValues';
import './ai.css';
import { RequiredText } from './fields';
import { save, versionSubject, type Base, type Values } from './save';
import { ServerFields } from './ServerFields';
import { serverValues } from './serverValues';

interface Props {
  kind: Kind;
  /** Absent for a new MCP server or agent. */
  base?: Base;
  latest?: string;
  onClose: () => void;
}

/** Creates an MCP server or an agent, edits a version, or adds a version. */
export function VersionDialog({ kind, base: opened, latest = '', onClose }: Props) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const [base, setBase] = useState(opened);
  const { document = {}, isCopy = false } = base ?? {};
  const isEdit = base !== undefined && !isCopy;
  const initial = kind === 'mcp' ? serverValues(document, isCopy) : agentValues(document);
  const serviceRule = nameRule('service', t);
  const isNameUsed = async (name: string) => {
    if (base) return false;
    const { pageItems } = await listEntries(kind, { namespaceId, name, pageNo: 1, pageSize: 500 });
    return pageItems.some((one) => one.name === name);
  };
  const isVersionUsed = async (version: string) =>
    base?.isCopy === true && (await listVersions(base.key)).includes(version);
  const change = (values: Values) => {
    const write = () => save({ kind, namespaceId, base }, values);
    return base ? unlessChanged(versionSubject(base), base, write, setBase) : write();
  };
  const newTitle = kind === 'mcp' ? t('New MCP server') : t('New agent');
  const editTitle = t(isCopy ? 'New version based on {version}' : 'Edit version {version}', {
    version: plain(initial.version),
  });
  return (
    <FormDialog<Values>
      title={<InNamespace>{base ? editTitle : newTitle}</InNamespace>}
      width={720}
      button={isEdit ? 'Save' : 'Create'}
      done={isEdit ? 'Saved' : 'Created'}
      initialValues={{ ...initial, version: isCopy ? '' : initial.version || '1.0.0' }}
      change={change}
      onClose={onClose}
    >
      <div className="ai-row">
        <RequiredText
          name="name"
          label={t('Name')}
          autoFocus={!base}
          readOnly={!!base}
          rules={[
            // The name of an MCP server becomes the name of the service for its own endpoints.
            (form) => (form.getFieldValue('source') === 'address' ? serviceRule : {}),
            unusedRule(isNameUsed, t),
          ]}
        />
        <RequiredText
          name="version"
          label={t('Version')}
          autoFocus={isCopy}
          readOnly={isEdit}
          rules={[unusedRule(isVersionUsed, t, 'This version already exists. Enter another version.')]}
        />
      </div>
      {base && (isCopy || initial.version !== latest) && (
        <Form.Item
          name="makeLatest"
          valuePropName="checked"
          extra={t('Clients get the latest version by default. Latest version now: {version}', {
            version: plain(latest) || t('None'),
          })}
        >
          <Checkbox>{t('Make this the latest version')}</Checkbox>
        </Form.Item>
      )}
      <Form.Item name="description" label={t('Description')}>
        <Input.TextArea rows={2} autoFocus={isEdit} />
      </Form.Item>
      {kind === 'mcp' ? <ServerFields server={document} isCopy={isCopy} /> : <AgentFields />}
    </FormDialog>
  );
}
