import { InboxOutlined } from '@ant-design/icons';
import { skipToken, useQuery } from '@tanstack/react-query';
import { Form, Spin, Upload } from 'antd';
import { useState } from 'react';
import { importConfigs, previewImport, type ImportPolicy } from '../../api/configs';
import { importAsRequest } from '../../api/review';
import { unlessChanged } from '../../api/versions';
import { useScope } from '../../app/session';
import { Failure } from '../../components/status/Failure';
import { InNamespace } from '../../components/NamespaceTag';
import { useTranslation } from '../../i18n';
import { useProposal } from '../requests/useProposal';
import { ImportPlan, isWritable, previewSubject } from './ImportPlan';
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
    // Each look sends the whole file, and the preview must not change while the user reads it.
    staleTime: Infinity,
    gcTime: 0,
  });
  const { note, attempt } = proposal;
  const subject = previewSubject(refetch);
  const target = { namespaceId, policy, expectedDigest: data?.digest };

  return (
    <TransferDialog
      title={<InNamespace>{t('Import into')}</InNamespace>}
      button="Import"
      now="Import now"
      canStop
      policy={policy}
      onPolicy={setPolicy}
      proposal={proposal}
      transfer={
        file && isWritable(data)
          ? {
              write: (run) => unlessChanged(subject, data, () => importConfigs(file, target, run)),
              propose: () =>
                unlessChanged(subject, data, () => importAsRequest(file, { ...target, note, force: attempt.force })),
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
