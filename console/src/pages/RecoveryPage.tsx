import { useQuery } from '@tanstack/react-query';
import { Alert, Button } from 'antd';
import { useState } from 'react';
import { discard, previewRecovery, recover, type HeldConfig } from '../api/recovery';
import { DataTable } from '../components/DataTable';
import { Heading } from '../components/navigation/Heading';
import { Name } from '../components/Name';
import { plain } from '../components/text';
import { useConfirm } from '../components/actions/useConfirm';
import { useTranslation } from '../i18n';
import { Outcome, type NamespaceResult } from './recovery/Outcome';
import { canReturn, Versions } from './recovery/Versions';

const keyOf = ({ namespaceId, groupName, dataId }: HeldConfig) => JSON.stringify([namespaceId, groupName, dataId]);

const namespacesOf = (configs: HeldConfig[]) => [...new Set(configs.map((one) => one.namespaceId))];

const inNamespace = (configs: HeldConfig[], id: string) => configs.filter((one) => one.namespaceId === id);

/** Brings held configurations back from the running applications, or gives them up. */
export default function RecoveryPage() {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  // The list changes only when the operator acts, because a recovery publishes what it shows.
  const preview = useQuery({
    queryKey: ['recovery'],
    queryFn: previewRecovery,
    staleTime: Infinity,
    gcTime: 0,
  });
  const [choices, setChoices] = useState<Record<string, string | undefined>>({});
  const [results, setResults] = useState<NamespaceResult[]>([]);

  // Rows that need attention come first, because a long list has pages.
  const configs = (preview.data?.configs ?? []).toSorted(
    (a, b) => Number(a.proposedMd5 !== undefined) - Number(b.proposedMd5 !== undefined),
  );
  const chosenOf = (config: HeldConfig) => {
    const md5 = keyOf(config) in choices ? choices[keyOf(config)] : config.proposedMd5;
    return config.versions.find((one) => one.md5 === md5 && canReturn(one))?.md5;
  };
  const chosen = configs.filter((one) => chosenOf(one) !== undefined);
  const { silentNodes = [], pendingClients = 0, overflowed = false } = preview.data ?? {};
  const gaps = [
    silentNodes.length > 0 &&
      t('The list is incomplete, because these nodes did not answer: {nodes}', {
        nodes: silentNodes.join(', '),
      }),
    pendingClients > 0 &&
      t('The list is incomplete, because {count} {count:client has|clients have} not listened again yet.', {
        count: pendingClients,
      }),
    overflowed && t('The list is incomplete, because the limits of holds were reached.'),
  ].filter((gap) => gap !== false);

  const recoverChosen = async () => {
    setResults([]);
    for (const namespaceId of namespacesOf(chosen)) {
      const versions = inNamespace(chosen, namespaceId).map((one) => {
        const { groupName, dataId, storedMd5 } = one;
        return { groupName, dataId, storedMd5, md5: chosenOf(one) ?? '' };
      });
      const result = await recover(namespaceId, versions);
      setResults((earlier) => [...earlier, { ...result, namespaceId }]);
    }
  };
  const named = (some: HeldConfig[]) => ({ namespaces: plain(namespacesOf(some).join(', ')) });
  const askToRecover = () => {
    const created = chosen.filter((one) => one.createsNamespace);
    const reviewed = chosen.filter((one) => one.needsApproval);
    confirm({
      title: t('Recover {count} {count:configuration|configurations}?', { count: chosen.length }),
      effect: (
        <>
          <p>
            {t(
              'The selected versions are published as one change request per namespace. A namespace that exceeds the limits of one request gets several requests.',
            )}
          </p>
          {created.length > 0 && <p>{t('These namespaces are created: {namespaces}', named(created))}</p>}
          {reviewed.length > 0 && (
            <p>{t('These namespaces are protected, so a second user has to approve: {namespaces}', named(reviewed))}</p>
          )}
          {!preview.data?.encrypts && chosen.some((one) => one.secret) && (
            <p>{t('Encryption is off, so the configurations named cipher-* are stored unencrypted.')}</p>
          )}
        </>
      ),
      button: 'Recover',
      done: 'The recovery has ended',
      isDangerous: false,
      change: recoverChosen,
    });
  };
  const askToDiscard = (some: HeldConfig[], title: string) =>
    confirm({
      title,
      effect: t(
        'The applications get the stored content. If the store has no content, they delete their copies, which may be the last ones. This cannot be undone.',
      ),
      button: 'Discard the copies',
      done: 'The applications follow the store',
      change: async () => {
        for (const id of namespacesOf(some)) await discard(id, inNamespace(some, id));
      },
    });
  const stateOf = (config: HeldConfig) => {
    if (!config.versions.some(canReturn)) {
      return config.versions.some((one) => one.unanswered) ? t('No answer yet') : t('Cannot return');
    }
    if (chosenOf(config) === undefined) return t('Choose a version');
    return config.storedMd5 === '' ? t('Is created') : t('Replaces the stored content');
  };

  return (
    <>
      <Heading
        title={t('Recover from applications')}
        note={t(
          'Running applications have these contents, but the store does not know them. Check that you know the clients, because any client can claim a content.',
        )}
      >
        <Button loading={preview.isFetching} onClick={() => void preview.refetch()}>
          {t('Ask again')}
        </Button>
        <Button
          danger
          disabled={configs.length === 0}
          onClick={() =>
            askToDiscard(
              configs,
              t('Discard the copies of {count} {count:configuration|configurations}?', { count: configs.length }),
            )
          }
        >
          {t('Discard all …')}
        </Button>
        <Button type="primary" disabled={chosen.length === 0} onClick={askToRecover}>
          {t('Recover {count} …', { count: chosen.length })}
        </Button>
      </Heading>
      {results.length + gaps.length > 0 && (
        <div className="findings recovery-notes">
          {results.map((one) => (
            <Outcome key={one.namespaceId} {...one} />
          ))}
          {gaps.map((gap) => (
            <Alert key={gap} showIcon type="warning" title={gap} />
          ))}
        </div>
      )}
      <DataTable<HeldConfig>
        query={{ ...preview, data: preview.data && configs }}
        rowKey={keyOf}
        empty={t(
          'No configuration is held. Applications that need a login appear only after their users and permissions exist again.',
        )}
        columns={[
          { title: t('Namespace'), render: (_, one) => <Name text={one.namespaceId} /> },
          { title: t('Group'), width: 150, responsive: ['md'], render: (_, one) => <Name text={one.groupName} /> },
          { title: t('Data ID'), width: '20%', render: (_, one) => <Name text={one.dataId} /> },
          {
            title: t('Versions that applications have'),
            render: (_, one) => (
              <Versions
                config={one}
                chosen={chosenOf(one)}
                onChoose={(md5) => setChoices({ ...choices, [keyOf(one)]: md5 })}
              />
            ),
          },
          { title: t('Recovery'), render: (_, one) => stateOf(one) },
          {
            render: (_, one) => (
              <Button
                type="link"
                size="small"
                danger
                onClick={() => askToDiscard([one], t('Discard the copies of {name}?', { name: plain(one.dataId) }))}
              >
                {t('Discard …')}
              </Button>
            ),
          },
        ]}
      />
    </>
  );
}
