import { useQueryClient } from '@tanstack/react-query';
import { Alert, Form, Progress, Select } from 'antd';
import { useState, type ReactNode } from 'react';
import type { ImportPolicy, Run } from '../../api/configs';
import type { RequestSummary } from '../../api/review';
import type { ImportResult } from '../../api/types';
import { useShowChange } from '../../components/changes/useShowChange';
import { Dialog } from '../../components/actions/Dialog';
import { explain } from '../../components/status/Failure';
import { useTranslation, type Text } from '../../i18n';
import { RequestChoice } from '../requests/RequestChoice';
import type { Proposal } from '../requests/useProposal';
import { POLICIES, TransferResult } from './TransferResult';

interface Props {
  title: ReactNode;
  button: Text;
  /** Name of the direct way, beside that of a request. */
  now: Text;
  policy: ImportPolicy;
  onPolicy: (policy: ImportPolicy) => void;
  proposal: Proposal;
  /** Absent while something is still to be chosen. */
  transfer:
    | {
        write: (run: Run) => Promise<ImportResult>;
        propose: () => Promise<RequestSummary | null | undefined>;
      }
    | undefined;
  /** Whether the user can stop the writing. */
  canStop: boolean;
  /** Preview of the transfer. */
  plan?: ReactNode;
  onClose: () => void;
  children: ReactNode;
}

/**
 * Dialog that writes many configurations, shows how far it is, and then says what became of them.
 * To cancel it stops the writing; what was written stays. It can make a change request instead.
 */
export function TransferDialog(props: Props) {
  const { title, button, now, policy, onPolicy, proposal, transfer, plan, canStop, onClose, children } = props;
  const { t } = useTranslation();
  const queries = useQueryClient();
  const showChange = useShowChange();
  const [running, setRunning] = useState<AbortController | null>(null);
  const [progress, setProgress] = useState({ written: 0, total: 0 });
  const isStopped = running === null && progress.total > 0;
  const [result, setResult] = useState<ImportResult | null>(null);
  const [failure, setFailure] = useState('');

  const start = async () => {
    if (!transfer) return;
    if (!proposal.isDirect) {
      await proposal.open(transfer.propose);
      return;
    }
    const abort = new AbortController();
    const onProgress = (written: number, total: number) => setProgress({ written, total });
    setFailure('');
    setProgress({ written: 0, total: 0 });
    setRunning(abort);
    try {
      setResult(await transfer.write({ signal: abort.signal, onProgress }));
    } catch (error) {
      if (!abort.signal.aborted && !showChange(error)) setFailure(explain(error, t));
    }
    setRunning(null);
    await queries.invalidateQueries({ queryKey: ['configs'] });
  };

  if (result) {
    return (
      <Dialog
        key="result"
        title={title}
        okText={t('Close')}
        onOk={onClose}
        onCancel={onClose}
        footer={(_, { OkBtn }) => <OkBtn />}
      >
        <TransferResult result={result} />
      </Dialog>
    );
  }
  return (
    <Dialog
      title={title}
      width={600}
      okText={t(proposal.button ?? button)}
      okButtonProps={{ disabled: !transfer, loading: running !== null || proposal.isBusy }}
      cancelText={running ? t('Stop') : t('Cancel')}
      cancelButtonProps={{ disabled: running !== null && !canStop }}
      onOk={start}
      onCancel={() => (running ? running.abort() : onClose())}
    >
      <Form layout="vertical" disabled={running !== null}>
        {children}
        <Form.Item label={t('Configurations that exist already')} htmlFor="policy">
          <Select
            id="policy"
            value={policy}
            onChange={onPolicy}
            options={POLICIES.map(({ value, text }) => ({ value, label: t(text) }))}
          />
        </Form.Item>
        {plan}
        <RequestChoice proposal={proposal} now={now} />
      </Form>
      {progress.total > 0 && (
        <Progress
          aria-label={t('Progress')}
          percent={Math.floor((progress.written / progress.total) * 100)}
          status={running ? 'active' : failure === '' ? 'normal' : 'exception'}
        />
      )}
      {isStopped && failure === '' && (
        <Alert
          type="info"
          showIcon
          title={t('Stopped: about {written} of {total} were written, and stay.', {
            written: progress.written.toLocaleString(),
            total: progress.total.toLocaleString(),
          })}
        />
      )}
      {failure !== '' && <Alert type="error" showIcon title={failure} />}
    </Dialog>
  );
}
