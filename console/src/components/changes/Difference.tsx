import { stringify } from 'yaml';
import type { ChangedError } from '../../api/versions';
import { DiffView } from '../../editor/DiffView';
import { useTranslation } from '../../i18n';
import { Masked } from '../Masked';

const textOf = (values: unknown) => stringify(values, { lineWidth: 0 });

/** Compares the version that the user saw with the version on the server. */
export default function Difference({ change: { seen, now, names } }: { change: ChangedError }) {
  const { t } = useTranslation();
  if (now === null) return <p>{t('It was deleted.')}</p>;
  const [before, after] = [textOf(seen), textOf(now)];
  if (before === after) return null;
  return (
    <Masked names={names ?? { groupName: '', dataId: '' }}>
      <DiffView before={before} after={after} format="yaml" captions={[t('When you began'), t('On the server now')]} />
    </Masked>
  );
}
