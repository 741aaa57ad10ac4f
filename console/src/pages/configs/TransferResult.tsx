import { Alert } from 'antd';
import type { ImportResult, Remark } from '../../api/types';
import { plain } from '../../components/text';
import { useTranslation, type Text } from '../../i18n';

/** Policies for configurations that exist already; the values are those of the interface. */
export const POLICIES: { value: string; text: Text }[] = [
  { value: 'ABORT', text: 'Write nothing if one exists' },
  { value: 'SKIP', text: 'Keep those that exist' },
  { value: 'OVERWRITE', text: 'Replace those that exist' },
];

/** Says what an import or a copy has done. It is a success only if everything was written. */
export function TransferResult({ result }: { result: ImportResult }) {
  const { t } = useTranslation();
  const { succCount: done, failData = [], skipData = [], unrecognizedData = [] } = result;
  const { grayData = [], convertedData = [], ignoredData = [] } = result;
  const left = [...failData, ...unrecognizedData, ...skipData];
  const notes = [...grayData, ...convertedData, ...ignoredData];
  return (
    <>
      {left.length === 0 && done > 0 ? (
        <Alert type="success" showIcon title={t('{done} written', { done })} />
      ) : (
        <Alert
          type="warning"
          showIcon
          title={t('{done} written, {left} not written', { done, left: left.length })}
          description={left.length > 0 && <Remarks remarks={left} />}
        />
      )}
      {notes.length > 0 && (
        <Alert
          type="info"
          showIcon
          className="gap-above"
          title={t('Left out, or converted')}
          description={<Remarks remarks={notes} />}
        />
      )}
    </>
  );
}

/** One text for all, because an import may name thousands. */
export function Remarks({ remarks }: { remarks: Remark[] }) {
  const { t } = useTranslation();
  const lines = remarks.map((one) => {
    const name = 'itemName' in one ? one.itemName : `${one.group}/${one.dataId}`;
    return plain(`${name}: ${t.field(one, 'reason')}`);
  });
  return (
    <div className="remarks" tabIndex={0}>
      {lines.join('\n')}
    </div>
  );
}
