import { Alert, Checkbox, Form, Input } from 'antd';
import { useRef } from 'react';
import {
  changeStatus,
  draftPrompt,
  listAssets,
  readAsset,
  readPrompt,
  type Asset,
  type PromptDetail,
} from '../../api/assets';
import { NO_DIGEST, orNew, type Subject } from '../../api/versions';
import { useScope } from '../../app/session';
import { useSeen } from '../../components/changes/useSeen';
import { FormDialog } from '../../components/forms/FormDialog';
import { nameRule, unusedRule } from '../../components/forms/nameRules';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import './ai.css';
import { JsonField, RequiredText } from './fields';

interface Values {
  promptKey: string;
  version: string;
  description: string;
  template: string;
  variables: string;
  commitMsg: string;
  publishes: boolean;
}

/** The version from which an edit starts, with the prompt that it belongs to. */
export interface PromptBase {
  prompt: PromptDetail;
  asset: Asset;
}

interface Props {
  /** Absent for a new prompt. */
  base?: PromptBase;
  onClose: () => void;
}

const draftOf = (asset: Asset | undefined) => asset?.versions.find((one) => one.status === 'draft')?.version;

/** The current version is the draft if there is one, because saving replaces the draft. */
const promptSubject = (namespaceId: string, name: string, version: string): Subject<PromptBase> => ({
  read: async () => {
    const place = { kind: 'prompts', namespaceId, name } as const;
    const asset = await readAsset(place);
    return { asset, prompt: await readPrompt(place, draftOf(asset) ?? version) };
  },
  describe: ({ asset: { description, labels }, prompt: { version: number, status, template, variables } }) => ({
    version: number,
    status,
    description,
    labels,
    template,
    variables,
  }),
});

/** Creates a prompt, edits its draft, or makes a new version from a published version. */
export function PromptDialog({ base: opened, onClose }: Props) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const subject = promptSubject(namespaceId, opened?.prompt.promptKey ?? '', opened?.prompt.version ?? '');
  const [seen, saveSeen] = useSeen(opened ?? null, orNew(subject));
  const base = seen && { ...seen.prompt, description: seen.asset.description };
  const draft = draftOf(seen?.asset);
  const isDraft = base?.status === 'draft';
  // If publishing fails, the next attempt replaces the draft that this dialog has stored.
  const hasStored = useRef(false);
  const save = async ({ publishes, ...values }: Values) => {
    const expectedDigest = hasStored.current ? undefined : (seen?.asset.digest ?? NO_DIGEST);
    const write = () => draftPrompt({ ...values, namespaceId, expectedDigest }, !!draft || hasStored.current);
    const version = await (seen ? saveSeen(write) : write());
    hasStored.current = true;
    const place = { kind: 'prompts', namespaceId, name: values.promptKey } as const;
    if (publishes) await changeStatus(place, 'submit', version);
  };
  const requireNew = async (_: unknown, name = '') => {
    const { pageItems } = await listAssets('prompts', { namespaceId, name, pageNo: 1, pageSize: 1000 });
    if (!hasStored.current && pageItems.some((one) => one.name === name.trim())) {
      throw new Error(t('This prompt exists already. Edit it in the list.'));
    }
  };
  // A draft with the same number is replaced, so only the other versions count.
  const isVersionUsed = async (version: string) => {
    if (!base) return false;
    const { versions } = await readAsset({ kind: 'prompts', namespaceId, name: base.promptKey });
    return versions.some((one) => one.version === version && one.status !== 'draft');
  };
  const title = base
    ? t(isDraft ? 'Edit version {version}' : 'New version based on {version}', {
        version: plain(base.version),
      })
    : t('New prompt');
  return (
    <FormDialog<Values>
      title={<InNamespace>{title}</InNamespace>}
      width={720}
      button="Save"
      done="Saved"
      initialValues={{
        promptKey: base?.promptKey,
        description: base?.description,
        template: base?.template,
        variables: base?.variables.length ? JSON.stringify(base.variables, null, 2) : '',
        ...(isDraft && { version: base.version, commitMsg: base.commitMsg }),
      }}
      change={save}
      onClose={onClose}
    >
      {draft && !isDraft && (
        <Alert
          type="warning"
          className="gap-below"
          title={t('Saving replaces the draft {version}.', { version: plain(draft) })}
        />
      )}
      <div className="ai-row">
        <RequiredText
          name="promptKey"
          label={t('Name')}
          autoFocus={!base}
          readOnly={!!base}
          rules={base ? [] : [nameRule('prompt', t), { validator: requireNew }]}
        />
        <Form.Item
          name="version"
          label={t('Version')}
          rules={[
            nameRule('version', t),
            unusedRule(isVersionUsed, t, 'This version already exists. Enter another version.'),
          ]}
        >
          <Input placeholder={t('The next number')} />
        </Form.Item>
      </div>
      <Form.Item name="description" label={t('Description')}>
        <Input />
      </Form.Item>
      <Form.Item name="template" label={t('Template')} rules={[{ required: true, whitespace: true }]}>
        <Input.TextArea className="ai-json" autoFocus={!!base} />
      </Form.Item>
      <JsonField name="variables" label={t('Variables')} example={[{ name: 'city', defaultValue: 'Hangzhou' }]} />
      <Form.Item name="commitMsg" label={t('What has changed')}>
        <Input />
      </Form.Item>
      <Form.Item name="publishes" valuePropName="checked">
        <Checkbox>{t('Publish it as the latest version, instead of keeping it as a draft')}</Checkbox>
      </Form.Item>
    </FormDialog>
  );
}
