import { Tag } from 'antd';
import type { ConfigName } from '../../api/review';
import { plain } from '../../components/text';
import { useTranslation, type Text } from '../../i18n';
import { placeOf } from './places';

export type Effect = 'create' | 'change' | 'delete';

const EFFECTS: Record<Effect, { text: Text; color: string }> = {
  delete: { text: 'Deletion', color: 'red' },
  create: { text: 'New', color: 'green' },
  change: { text: 'Modification', color: 'blue' },
};

const SHOWN = 100;

export const effectOf = ({ before, after }: { before?: unknown; after?: unknown }): Effect =>
  after === undefined ? 'delete' : before === undefined ? 'create' : 'change';

export function EffectTag({ effect }: { effect: Effect }) {
  const { t } = useTranslation();
  return <Tag color={EFFECTS[effect].color}>{t(EFFECTS[effect].text)}</Tag>;
}

/** Names what is about to happen to some configurations; deletions come first. */
export function AffectedList({ configs }: { configs: (ConfigName & { effect: Effect })[] }) {
  const { t } = useTranslation();
  const sorted = Object.keys(EFFECTS).flatMap((effect) => configs.filter((one) => one.effect === effect));
  return (
    <ul className="effects" tabIndex={0} aria-label={t('Configurations')}>
      {sorted.slice(0, SHOWN).map((one) => (
        <li key={placeOf(one)}>
          <EffectTag effect={one.effect} /> {plain(one.dataId)} <span className="muted">{plain(one.groupName)}</span>
        </li>
      ))}
      {configs.length > SHOWN && <li className="muted">{t('and {count} more', { count: configs.length - SHOWN })}</li>}
    </ul>
  );
}
