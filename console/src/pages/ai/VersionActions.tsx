import { App, Button, Flex } from 'antd';
import { useState } from 'react';
import type { Entry, Kind } from '../../api/ai';
import { deleteVersions, listVersions, readVersion, type Stored } from '../../api/aiEditing';
import { unlessChanged } from '../../api/versions';
import { useScope } from '../../app/session';
import { explain } from '../../components/status/Failure';
import { plain } from '../../components/text';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation } from '../../i18n';
import type { Base } from './save';
import { useWriteAccess } from './useWriteAccess';
import { VersionDialog } from './VersionDialog';

interface Props {
  kind: Kind;
  entry: Entry;
  version: string;
}

/** The buttons that edit, copy and delete the selected version. */
export function VersionActions({ kind, entry, version }: Props) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const { message } = App.useApp();
  const confirm = useConfirm();
  const [base, setBase] = useState<Base>();
  if (useWriteAccess(kind) !== 'allowed') return null;

  const key = { kind, namespaceId, id: entry.id };
  const names = { name: plain(entry.name), version: plain(version) };
  const newestOther = entry.versions.findLast((one) => one !== version);
  /** Reads the version first, because a write needs its digest. */
  const withStored = (action: (stored: Stored) => void) => () =>
    void readVersion(key, version).then(action, (error: unknown) => void message.error(explain(error, t)));
  const edit = (isCopy: boolean) => withStored((stored) => setBase({ key, ...stored, isCopy }));
  const subject = { read: () => listVersions(key), describe: (versions: string[]) => ({ versions }) };
  const remove = (stored: Stored, only?: string) => () =>
    unlessChanged(subject, entry.versions, () => deleteVersions(key, stored, only));
  const deleteOne = (stored: Stored, successor: string) =>
    confirm({
      title: t('Delete version {version} of {name}?', names),
      effect:
        version === entry.latest
          ? t('Version {version} becomes the latest version.', { version: plain(successor) })
          : t('Clients can no longer get this version. The latest version stays the same.'),
      button: 'Delete',
      done: 'Deleted',
      change: remove(stored, version),
    });
  const deleteAll = (stored: Stored) =>
    confirm({
      title: t('Delete {name} with all its versions?', names),
      effect: t('Clients can no longer get these versions: {versions}', {
        versions: plain(entry.versions.join(', ')),
      }),
      button: 'Delete',
      done: 'Deleted',
      change: remove(stored),
    });
  return (
    <Flex gap="small" wrap>
      <Button onClick={edit(false)}>{t('Edit')}</Button>
      <Button onClick={edit(true)}>{t('New version')}</Button>
      {newestOther !== undefined && (
        <Button danger onClick={withStored((stored) => deleteOne(stored, newestOther))}>
          {t('Delete this version')}
        </Button>
      )}
      <Button danger onClick={withStored(deleteAll)}>
        {newestOther === undefined ? t('Delete') : t('Delete all versions')}
      </Button>
      {base && <VersionDialog kind={kind} base={base} latest={entry.latest} onClose={() => setBase(undefined)} />}
    </Flex>
  );
}
