import { Alert, Tag } from 'antd';
import type { ImportAction, ImportPreview } from '../../api/types';
import type { Subject } from '../../api/versions';
import { plain } from '../../components/text';
import { useTranslation, type Text } from '../../i18n';
import { Remarks } from './TransferResult';

/** In the order in which they deserve attention. */
const ACTIONS: Record<ImportAction, { text: Text; color: string }> = {
  refuse: { text: 'Refused', color: 'red' },
  stop: { text: 'Conflict', color: 'red' },
  overwrite: { text: 'Replaced', color: 'orange' },
  create: { text: 'New', color: 'green' },
  unreached: { text: 'Not reached', color: 'default' },
  skip: { text: 'Kept', color: 'default' },
  unchanged: { text: 'Equal', color: 'default' },
};

const SHOWN = 200;

/** Returns the subject of a dialog that writes what its preview shows. */
export const previewSubject = (
  refetch: () => Promise<{ data: ImportPreview | undefined }>,
): Subject<ImportPreview> => ({
  read: async () => (await refetch()).data ?? null,
  describe: ({ items }) => Object.fromEntries(items.map((one) => [`${one.groupName}/${one.dataId}`, one.action])),
});

export const isWritable = (preview: ImportPreview | undefined): preview is ImportPreview =>
  preview !== undefined && preview.refusal === undefined && preview.counts.stop === 0;

/** Shows what an import or a clone would do. */
export function ImportPlan({ preview }: { preview: ImportPreview }) {
  const { t } = useTranslation();
  const { counts, items, refusal } = preview;
  const { unrecognizedData = [], convertedData = [], ignoredData = [] } = preview;
  const remarks = [...unrecognizedData, ...convertedData, ...ignoredData];
  const actions = (Object.keys(ACTIONS) as ImportAction[]).filter((one) => counts[one] > 0);
  const sorted = actions.flatMap((action) => items.filter((one) => one.action === action));
  return (
    <section className="import-plan" aria-label={t('What will happen')}>
      {refusal !== undefined && <Alert type="error" showIcon title={plain(t.field(preview, 'refusal'))} />}
      {items.length > 0 && (
        <>
          <div>
            <b>{t('What will happen')}</b>{' '}
            <span className="muted">{actions.map((one) => `${t(ACTIONS[one].text)} ${counts[one]}`).join(' · ')}</span>
          </div>
          <ul className="effects" tabIndex={0} aria-label={t('Configurations')}>
            {sorted.slice(0, SHOWN).map(({ action, dataId, groupName, ...item }, index) => (
              <li key={index}>
                <Tag color={ACTIONS[action].color}>{t(ACTIONS[action].text)}</Tag> {plain(dataId)}{' '}
                <span className="muted">{plain(groupName)}</span>
                {['refuse', 'create', 'overwrite'].includes(action) &&
                  item.reason !== undefined &&
                  ` ${plain(t.field(item, 'reason'))}`}
              </li>
            ))}
            {items.length > SHOWN && (
              <li className="muted">{t('and {count} more', { count: items.length - SHOWN })}</li>
            )}
          </ul>
        </>
      )}
      {counts.stop > 0 && (
        <Alert
          type="warning"
          showIcon
          title={t(
            'A configuration already exists in the target. To continue, choose whether to keep or replace existing configurations.',
          )}
        />
      )}
      {remarks.length > 0 && (
        <Alert
          type="info"
          showIcon
          className="gap-above compact"
          title={t('Left out, or converted')}
          description={<Remarks remarks={remarks} />}
        />
      )}
    </section>
  );
}
