import { App, AutoComplete, Button, Flex, Form } from 'antd';
import { useState } from 'react';
import {
  assetSubject,
  changeStatus,
  deleteAsset,
  deleteAssetVersion,
  moveLabel,
  readPrompt,
  setScope,
  type Asset,
  type AssetKey,
  type AssetVersion,
} from '../../api/assets';
import { unlessChanged } from '../../api/versions';
import { useSeen } from '../../components/changes/useSeen';
import { explain } from '../../components/status/Failure';
import { FormDialog } from '../../components/forms/FormDialog';
import { nameRule } from '../../components/forms/nameRules';
import { InNamespace } from '../../components/NamespaceTag';
import { plain } from '../../components/text';
import { useAction } from '../../components/actions/useAction';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation } from '../../i18n';
import { PromptDialog, type PromptBase } from './PromptDialog';
import { useWriteAccess } from './useWriteAccess';

interface Props {
  place: AssetKey;
  asset: Asset;
  shown: AssetVersion;
}

/** The buttons that change a skill or a prompt, and its selected version. */
export function AssetActions({ place, asset, shown: { version, status } }: Props) {
  const { t } = useTranslation();
  const { message } = App.useApp();
  const run = useAction();
  const confirm = useConfirm();
  const [base, setBase] = useState<PromptBase>();
  const [isLabelling, setLabelling] = useState(false);
  if (useWriteAccess(place.kind) !== 'allowed') return null;

  const names = { name: plain(place.name), version: plain(version) };
  const isPublic = asset.switches?.scope === 'PUBLIC';
  const write = (change: (seen: AssetKey) => Promise<unknown>) => () =>
    unlessChanged(assetSubject(place), asset, () => change({ ...place, expectedDigest: asset.digest }));
  const edit = () =>
    readPrompt(place, version).then(
      (prompt) => setBase({ prompt, asset }),
      (error: unknown) => void message.error(explain(error, t)),
    );
  const publish = () =>
    confirm({
      title: t('Publish version {version} of {name}?', names),
      effect: t('It becomes the latest version, and can no longer be changed.'),
      button: 'Publish',
      done: 'Published',
      isDangerous: false,
      change: write((seen) => changeStatus(seen, 'submit', version)),
    });
  const takeOffline = () =>
    confirm({
      title: t('Take version {version} of {name} offline?', names),
      effect: t(
        'Clients can no longer get this version, by number or by label. If it is the latest version, the highest online version takes its place.',
      ),
      button: 'Take offline',
      done: 'Saved',
      change: write((seen) => changeStatus(seen, 'offline', version)),
    });
  const makePublic = () =>
    confirm({
      title: t('Make {name} public?', names),
      effect: t('If the public index is on, anybody can download the latest version without a login.'),
      button: 'Make public',
      done: 'Saved',
      change: write((seen) => setScope(seen, 'PUBLIC')),
    });
  const remove = (only?: string) =>
    confirm({
      title: t(only ? 'Delete version {version} of {name}?' : 'Delete {name} with all its versions?', names),
      effect: only ? '' : t('Clients that synchronize it may delete their copies.'),
      button: 'Delete',
      done: 'Deleted',
      change: write((seen) => (only ? deleteAssetVersion(seen, only) : deleteAsset(seen))),
    });
  const save = (change: (seen: AssetKey) => Promise<unknown>) => () => void run(write(change), 'Saved');

  return (
    <Flex gap="small" wrap>
      {status === 'draft' && (
        <Button type="primary" onClick={publish}>
          {t('Publish')}
        </Button>
      )}
      {place.kind === 'prompts' && <Button onClick={() => void edit()}>{t('Edit')}</Button>}
      {status === 'online' && (
        <>
          <Button onClick={() => setLabelling(true)}>{t('Move a label here')}</Button>
          <Button onClick={takeOffline}>{t('Take offline')}</Button>
        </>
      )}
      {status === 'offline' && (
        <Button onClick={save((seen) => changeStatus(seen, 'online', version))}>{t('Put online')}</Button>
      )}
      {asset.switches?.enable === false && (
        <Button onClick={save((seen) => changeStatus(seen, 'online'))}>{t('Put the skill online')}</Button>
      )}
      {asset.switches && (
        <Button onClick={isPublic ? save((seen) => setScope(seen, 'PRIVATE')) : makePublic}>
          {isPublic ? t('Make private') : t('Make public')}
        </Button>
      )}
      {status !== 'online' && (
        <Button danger onClick={() => remove(version)}>
          {t('Delete this version')}
        </Button>
      )}
      <Button danger onClick={() => remove()}>
        {t('Delete all versions')}
      </Button>
      {base && <PromptDialog base={base} onClose={() => setBase(undefined)} />}
      {isLabelling && <LabelDialog place={place} asset={asset} version={version} onClose={() => setLabelling(false)} />}
    </Flex>
  );
}

function LabelDialog({
  place,
  asset: opened,
  version,
  onClose,
}: Omit<Props, 'shown'> & { version: string; onClose: () => void }) {
  const { t } = useTranslation();
  const [asset, save] = useSeen(opened, assetSubject(place));
  const names = { name: plain(place.name), version: plain(version) };
  return (
    <FormDialog<{ label: string }>
      title={<InNamespace>{t('Move a label to version {version} of {name}', names)}</InNamespace>}
      button="Save"
      done="Saved"
      change={({ label }) => save(() => moveLabel({ ...place, expectedDigest: asset.digest }, label, version))}
      onClose={onClose}
    >
      <Form.Item
        name="label"
        label={t('Label')}
        extra={t('Clients that ask for this label get this version. Without a label, they ask for latest.')}
        rules={[{ required: true }, nameRule('config', t)]}
      >
        <AutoComplete
          autoFocus
          options={Object.entries(asset.labels).map(([value, now]) => ({
            value,
            label: plain(`${value} (${now})`),
          }))}
        />
      </Form.Item>
    </FormDialog>
  );
}
