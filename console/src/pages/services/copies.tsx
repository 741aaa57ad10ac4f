import { Tag } from 'antd';
import type { Instance } from '../../api/types';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

/** Returns the name of the server that has the original, or an empty string if this is no copy. */
export const originOf = ({ metadata }: Pick<Instance, 'metadata'>): string =>
  plain(metadata['sourceClusterId']?.trim() ?? '');

/** Returns whether a link has made this instance. The server refuses to edit such a copy. */
export const isLinkCopy = ({ metadata }: Pick<Instance, 'metadata'>): boolean => Boolean(metadata['pharos.link']);

/** Marks a copy of an instance. It shows nothing if the origin is empty. */
export function CopyTag({ origin }: { origin: string }) {
  const { t } = useTranslation();
  if (origin === '') return null;
  return (
    <Tag color="purple" className="copy-tag">
      {t('copy from {origin}', { origin })}
    </Tag>
  );
}
