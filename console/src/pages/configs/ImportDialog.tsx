import { InboxOutlined } from '@ant-design/icons';
import { skipToken, useQuery } from '@tanstack/react-query';
import { Form, Spin, Upload } from 'antd';
import { useState } from 'react';
import { importConfigs, previewImport, type ImportPolicy } from '../../api/configs';
import { importAsRequest } from '../../api/review';
import { useScope } from '../../app/session';
import { Failure } from '../../components/Failure';
import { InNamespace } from '../../components/NamespaceTag';
import { useTranslation } from '../../i18n';
import { useProposal } from '../requests/useProposal';
import { ImportPlan } from './ImportPlan';
import { TransferDialog } from './TransferDialog';

/** Imports the ZIP file of an export, also of a Nacos server, after showing what that will do. */
export function ImportDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const proposal = useProposal(namespaceId);
  const [file, setFile] = useState<(File & { uid: string }) | null>(null);
  const [policy, setPolicy] = useState<ImportPolicy>('ABORT');
  const { data, error, refetch } = useQuery({
    queryKey: ['preview', namespaceId, file?.uid, policy],
    queryFn: file ? ({ signal }) => previewImport(file, namespaceId, policy, signal) : skipToken,
    // Each look sends the whole file.
    staleTime: Infinity,
    gcTime: 0,
  });
  const { note, attempt } = proposal;

  return (
    <TransferDialog
      title={<InNamespace>{t('Import into')}</InNamespace>}
      button="Import"
      now="Import now"
      policy={policy}
      onPolicy={setPolicy}
      proposal={proposal}
      transfer={
        file && data && data.refusal === undefined
          ? {
              write: (run) => importConfigs(file, namespaceId, policy, run),
              propose: () => importAsRequest(file, { namespaceId, policy, note, force: attempt.force }),
            }
          : undefined
      }
      plan={
        file &&
        (data ? (
          <ImportPlan preview={data} />
        ) : error ? (
          <Failure error={error} retry={() => void refetch()} />
        ) : (
          <Spin />
        ))
      }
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
          {!file && <InboxOutlined className="drop-icon" />}
          <p>{t('Drop the ZIP file of an export here, or click to choose it')}</p>
        </Upload.Dragger>
      </Form.Item>
    </TransferDialog>
  );
}
