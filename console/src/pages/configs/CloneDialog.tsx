import { skipToken, useQuery } from '@tanstack/react-query';
import { Form, Input, Spin } from 'antd';
import { useState } from 'react';
import { cloneConfigs, type ImportPolicy } from '../../api/configs';
import type { ConfigSummary } from '../../api/types';
import { unlessChanged } from '../../api/versions';
import { useScope, useSession } from '../../app/session';
import { isSecret } from '../../app/secrets';
import { Failure } from '../../components/status/Failure';
import { Masked } from '../../components/Masked';
import { errorOf, nameProblem } from '../../components/forms/nameRules';
import { NamespaceSelect } from '../../components/forms/NamespaceSelect';
import { InNamespace } from '../../components/NamespaceTag';
import { DiffView } from '../../editor/DiffView';
import { useTranslation } from '../../i18n';
import { placeOf } from '../requests/places';
import { useProposal } from '../requests/useProposal';
import { editsOf, readClones } from './clones';
import { ImportPlan, isWritable, previewSubject } from './ImportPlan';
import { TransferDialog } from './TransferDialog';

interface Props {
  configs: ConfigSummary[];
  onClose: () => void;
}

/** Clones configurations into another namespace or group, or one configuration under a new name. */
export function CloneDialog({ configs, onClose }: Props) {
  const { t } = useTranslation();
  const { namespaceId: own, namespaces } = useScope();
  const { mayWriteIn } = useSession();
  const only = configs.length === 1 ? configs[0] : undefined;
  const [namespaceId, setNamespaceId] = useState(own);
  const [group, setGroup] = useState(only?.groupName ?? '');
  const [dataId, setDataId] = useState(only?.dataId ?? '');
  const [policy, setPolicy] = useState<ImportPolicy>('ABORT');
  const targets = configs.map((one) => ({
    ...one,
    namespaceId,
    groupName: group.trim() || one.groupName,
    dataId: dataId.trim() || one.dataId,
  }));
  const proposal = useProposal(namespaceId, targets);
  const hasTwins = new Set(targets.map(placeOf)).size < targets.length;
  const groupProblem = hasTwins
    ? t('Some of the configurations have the same data ID, so they need different groups.')
    : nameProblem('config', group, t);
  const idProblem =
    only && isSecret(only) && !targets.every(isSecret)
      ? t('Keep the prefix cipher-, because the content is a secret.')
      : nameProblem('config', dataId, t);
  const isOwnPlace =
    namespaceId === own &&
    configs.some((one, i) => one.groupName === targets[i]?.groupName && one.dataId === targets[i].dataId);
  const isValid = !isOwnPlace && !groupProblem && !idProblem;
  const cloning = {
    namespaceId,
    policy,
    ids: configs.map((one) => one.id).join(),
    groupName: group.trim() || undefined,
    dataId: dataId.trim() || undefined,
  };
  const { data, error, refetch } = useQuery({
    queryKey: ['clones', cloning],
    queryFn: isValid ? ({ signal }) => readClones(cloning, configs, targets, signal) : skipToken,
    // The preview must not change while the user reads it.
    staleTime: Infinity,
    gcTime: 0,
  });
  const [first] = data?.clones ?? [];
  const subject = previewSubject(refetch);

  return (
    <TransferDialog
      title={
        <InNamespace>
          {t('Clone {count} {count:configuration|configurations} from', { count: configs.length })}
        </InNamespace>
      }
      button="Clone"
      now="Clone now"
      canStop={false}
      policy={policy}
      onPolicy={setPolicy}
      proposal={proposal}
      transfer={
        isWritable(data)
          ? {
              write: () =>
                unlessChanged(subject, data, () => cloneConfigs({ ...cloning, expectedDigest: data.digest })),
              propose: () => unlessChanged(subject, data, async () => proposal.store(editsOf(data.clones, policy, t))),
            }
          : undefined
      }
      plan={
        <>
          {isOwnPlace && <p className="muted">{t('Choose another namespace, group or data ID.')}</p>}
          {error && <Failure error={error} retry={() => void refetch()} />}
          {isValid && !data && !error && <Spin />}
          {data && <ImportPlan preview={data} />}
          {only && first?.there.current && (
            <Masked names={first.target}>
              <DiffView
                before={first.there.current.content}
                after={first.source.content}
                format={first.source.type}
                captions={[t('Published now'), t('The clone')]}
              />
            </Masked>
          )}
        </>
      }
      onClose={onClose}
    >
      <Form.Item label={t('Into the namespace')} htmlFor="target">
        <NamespaceSelect
          id="target"
          autoFocus
          among={namespaces.filter((one) => mayWriteIn(one.namespace))}
          value={namespaceId}
          onChange={setNamespaceId}
        />
      </Form.Item>
      <Form.Item label={t('Group')} htmlFor="clone-group" {...errorOf(groupProblem)}>
        <Input
          id="clone-group"
          value={group}
          placeholder={t('Keep unchanged')}
          onChange={({ target }) => setGroup(target.value)}
        />
      </Form.Item>
      {only && (
        <Form.Item label={t('Data ID')} htmlFor="clone-id" {...errorOf(idProblem)}>
          <Input id="clone-id" value={dataId} onChange={({ target }) => setDataId(target.value)} />
        </Form.Item>
      )}
    </TransferDialog>
  );
}
