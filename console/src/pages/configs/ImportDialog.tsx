import { InboxOutlined } from '@ant-design/icons';
import { Form, Upload } from 'antd';
import { useState } from 'react';
import { importConfigs } from '../../api/configs';
import { useScope } from '../../app/session';
import { InNamespace } from '../../components/NamespaceTag';
import { useTranslation } from '../../i18n';
import { TransferDialog } from './TransferDialog';

/** Imports the ZIP file of an export, also of a Nacos server. */
export function ImportDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const [file, setFile] = useState<File | null>(null);
  return (
    <TransferDialog
      title={<InNamespace>{t('Import into')}</InNamespace>}
      button="Import"
      write={file ? (policy, run) => importConfigs(file, namespaceId, policy, run) : undefined}
      onClose={onClose}
    >
      <Form.Item>
        <Upload.Dragger
          accept=".zip"
          maxCount={1}
          beforeUpload={(chosen) => {
            setFile(chosen);
            return false;
          }}
          onRemove={() => setFile(null)}
        >
          <InboxOutlined className="drop-icon" />
          <p>{t('Drop the ZIP file of an export here, or click to choose it')}</p>
        </Upload.Dragger>
      </Form.Item>
    </TransferDialog>
  );
}
