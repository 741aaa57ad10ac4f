import { useTranslation } from '../../i18n';
import { plain } from '../text';

/** Warns that a result of the whole cluster lacks the data of some nodes. */
export function SilentNodes({ nodes }: { nodes: string[] }) {
  const { t } = useTranslation();
  if (nodes.length === 0) return null;
  return (
    <p className="problem">
      {t('These nodes have not answered, so their clients are not included: {nodes}', {
        nodes: plain(nodes.join(', ')),
      })}
    </p>
  );
}
