import { Alert, Button, Radio } from 'antd';
import { useState } from 'react';
import type { ConfigFields, ConfigKey, GrayRelease } from '../../api/types';
import { Dialog } from '../../components/actions/Dialog';
import { Masked } from '../../components/Masked';
import { itemsIn, plain } from '../../components/text';
import { ConflictView } from '../../editor/ConflictView';
import { useTranslation } from '../../i18n';
import { FIELD_NAMES, FieldChanges } from './FieldChanges';
import { differing } from './fields';
import { GrayRule } from './GrayRule';

/** A draft, and the version on which it is based. */
export interface Edited {
  base: ConfigFields;
  ours: ConfigFields;
  grays: GrayRelease[];
}

interface Props {
  place: ConfigKey;
  edited: Edited;
  /** Null if the configuration was deleted. */
  theirs: ConfigFields | null;
  grays: GrayRelease[];
  onJoined: (fields: ConfigFields) => void;
  onClose: () => void;
}

type Field = keyof ConfigFields;

const versionsOf = (grays: GrayRelease[]) => grays.map((one) => one.rule + one.md5).join();

/** Shows what somebody else has changed in a configuration, and joins it with the draft. */
export function JoinDialog({ place, edited, theirs, grays, onJoined, onClose }: Props) {
  const { t } = useTranslation();
  const { base, ours } = edited;
  return (
    <Dialog width={1100} footer={null} title={t('Two people changed this configuration')} onCancel={onClose}>
      {versionsOf(edited.grays) !== versionsOf(grays) && (
        <Alert
          type="warning"
          showIcon
          className="gap-below"
          title={grays.length === 0 ? t('The gray release has ended.') : t('The gray releases have changed:')}
          description={grays.length > 0 && grays.map((one) => <GrayRule key={one.name} release={one} />)}
        />
      )}
      {theirs ? (
        // A newer version needs new choices.
        <Choices key={JSON.stringify(theirs)} {...{ place, base, theirs, ours, onJoined }} />
      ) : (
        <Alert
          type="warning"
          showIcon
          title={t('Somebody has deleted this configuration. If you publish your draft, it exists again.')}
          action={<Button onClick={() => onJoined(ours)}>{t('Keep my draft')}</Button>}
        />
      )}
    </Dialog>
  );
}

type ChoicesProps = Pick<Props, 'place' | 'onJoined'> & Record<'base' | 'theirs' | 'ours', ConfigFields>;

function Choices({ place, base, theirs, ours, onJoined }: ChoicesProps) {
  const { t } = useTranslation();
  const [chosen, setChosen] = useState<Partial<ConfigFields>>({});
  const edits = differing(base, ours);
  const conflicts = (Object.keys(edits) as Field[]).filter(
    (field) => field !== 'content' && theirs[field] !== base[field] && theirs[field] !== ours[field],
  );
  const allTags = [...new Set(itemsIn(`${theirs.configTags},${ours.configTags}`))].join();
  const optionsOf = (field: Field) => [
    { value: theirs[field], label: `${t('Keep the server’s')}: ${plain(theirs[field] || '–')}` },
    { value: ours[field], label: `${t('Keep mine')}: ${plain(ours[field] || '–')}` },
    ...(field === 'configTags' && allTags !== theirs[field] && allTags !== ours[field]
      ? [{ value: allTags, label: t('Keep both') }]
      : []),
  ];
  return (
    <>
      <FieldChanges before={base} after={theirs} />
      {conflicts.map((field) => (
        <p key={field}>
          <b>{t(FIELD_NAMES[field])}</b>{' '}
          <Radio.Group
            aria-label={t(FIELD_NAMES[field])}
            value={chosen[field] ?? null}
            options={optionsOf(field)}
            onChange={({ target }) => setChosen({ ...chosen, [field]: target.value as string })}
          />
        </p>
      ))}
      <Masked names={place}>
        <ConflictView
          base={base.content}
          theirs={theirs.content}
          ours={ours.content}
          otherConflicts={conflicts.filter((field) => chosen[field] === undefined).length}
          onMerged={(content) => onJoined({ ...theirs, ...edits, ...chosen, content })}
        />
      </Masked>
    </>
  );
}
