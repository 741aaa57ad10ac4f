import type { ConfigFields } from '../../api/types';
import { plain } from '../../components/text';
import { useTranslation, type Text } from '../../i18n';

const NAMES: [keyof ConfigFields, Text][] = [
  ['type', 'Format'],
  ['appName', 'Application'],
  ['configTags', 'Tags'],
  ['desc', 'Description'],
];

interface Props {
  /** Null for a configuration that does not exist. */
  before: ConfigFields | null;
  after: ConfigFields;
}

/** Changes beside the content, which its differences do not show. */
export function FieldChanges({ before, after }: Props) {
  const { t } = useTranslation();
  const changed = NAMES.filter(([field]) => (before?.[field] ?? '') !== after[field]);
  if (changed.length === 0) return null;
  return (
    <ul className="field-changes">
      {changed.map(([field, name]) => (
        <li key={field}>
          <span className="muted">{t(name)}</span> {before && `${plain(before[field] || '–')} → `}
          <b>{plain(after[field] || '–')}</b>
        </li>
      ))}
    </ul>
  );
}
