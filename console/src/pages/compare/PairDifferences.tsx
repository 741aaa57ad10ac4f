import { useQuery } from '@tanstack/react-query';
import { Spin } from 'antd';
import type { Pair } from '../../api/compare';
import { readStored } from '../../api/configs';
import { useScope } from '../../app/session';
import { labelOf } from '../../app/useAddressScope';
import { Failure } from '../../components/status/Failure';
import { Masked } from '../../components/Masked';
import { DiffView } from '../../editor/DiffView';
import { useTranslation } from '../../i18n';
import { FieldChanges } from '../configs/FieldChanges';
import { fieldsOf } from '../configs/fields';

interface Props {
  source: string;
  target: string;
  pair: Pair;
}

/** Shows a configuration of two namespaces side by side, as the change that promoting it would make. */
export function PairDifferences({ source, target, pair: { groupName, dataId } }: Props) {
  const { t } = useTranslation();
  const { namespaces } = useScope();
  const { data, error, refetch } = useQuery({
    queryKey: ['configs', 'pair', source, target, groupName, dataId],
    queryFn: () => Promise.all([target, source].map((namespaceId) => readStored({ namespaceId, groupName, dataId }))),
  });
  if (!data) return error ? <Failure error={error} retry={() => void refetch()} /> : <Spin />;
  const [before, after] = data.map((one) => one.current);
  return (
    <>
      <Masked names={{ groupName, dataId }}>
        <DiffView
          before={before?.content ?? ''}
          after={after?.content ?? ''}
          format={(after ?? before)?.type ?? 'text'}
          captions={[
            `${t('Target')} · ${labelOf(namespaces, target)}`,
            `${t('Source')} · ${labelOf(namespaces, source)}`,
          ]}
        />
      </Masked>
      {after && <FieldChanges before={before ? fieldsOf(before) : null} after={fieldsOf(after)} />}
    </>
  );
}
