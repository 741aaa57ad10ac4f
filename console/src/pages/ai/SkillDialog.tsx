import { Checkbox, Form, Input, Upload, type UploadFile } from 'antd';
import { changeStatus, uploadSkill } from '../../api/assets';
import { useScope } from '../../app/session';
import { FormDialog } from '../../components/forms/FormDialog';
import { InNamespace } from '../../components/NamespaceTag';
import { useTranslation } from '../../i18n';

interface Values {
  file: UploadFile[];
  commitMsg: string;
  overwrite: boolean;
  publishes: boolean;
}

/** Uploads a zip file as a new version of the skill that its SKILL.md names. */
export function SkillDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const upload = async ({ file, publishes, ...options }: Values) => {
    const name = await uploadSkill(file[0]?.originFileObj as File, { ...options, namespaceId });
    if (publishes) await changeStatus({ kind: 'skills', namespaceId, name }, 'submit');
  };
  return (
    <FormDialog<Values>
      title={<InNamespace>{t('Upload a skill')}</InNamespace>}
      button="Upload"
      done="Saved"
      initialValues={{ commitMsg: '', overwrite: false }}
      change={upload}
      onClose={onClose}
    >
      <Form.Item
        name="file"
        valuePropName="fileList"
        getValueFromEvent={({ fileList }: { fileList: UploadFile[] }) => fileList}
        rules={[{ required: true, message: t('Choose a ZIP file.') }]}
      >
        <Upload.Dragger accept=".zip" maxCount={1} beforeUpload={() => false}>
          <p>{t('Drop the ZIP file of a skill here, or click to choose it')}</p>
          <p className="muted">{t('Its SKILL.md gives the name and the description.')}</p>
        </Upload.Dragger>
      </Form.Item>
      <Form.Item name="commitMsg" label={t('What has changed')}>
        <Input />
      </Form.Item>
      <Form.Item name="overwrite" valuePropName="checked">
        <Checkbox>{t('Overwrite the draft, if the skill has a draft')}</Checkbox>
      </Form.Item>
      <Form.Item name="publishes" valuePropName="checked">
        <Checkbox>{t('Publish it as the latest version, instead of keeping it as a draft')}</Checkbox>
      </Form.Item>
    </FormDialog>
  );
}
