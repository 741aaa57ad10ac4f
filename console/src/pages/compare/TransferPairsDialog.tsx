import { useQuery } from '@tanstack/react-query';
import { Alert, Spin } from 'antd';
import { useState } from 'react';
import type { Pair } from '../../api/compare';
import type { Edit } from '../../api/review';
import { NO_DIGEST, unlessChanged } from '../../api/versions';
import { useScope } from '../../app/session';
import { labelOf } from '../../app/useAddressScope';
import { Dialog } from '../../components/actions/Dialog';
import { Failure } from '../../components/status/Failure';
import { InNamespace } from '../../components/NamespaceTag';
import { useTranslation } from '../../i18n';
import { AffectedList, effectOf } from '../requests/AffectedList';
import { placeOf } from '../requests/places';
import { RequestChoice } from '../requests/RequestChoice';
import { useProposal } from '../requests/useProposal';
import { LinePicker } from './LinePicker';
import { bringsContent, inspect, INSPECTED_MAX, partialEdit } from './promotion';
import { findMisplaced } from './structure';

interface Props {
  source: string;
  target: string;
  pairs: Pair[];
  onClose: () => void;
}

/** Copies configurations, or selected lines of them, from the source to the target. */
export function TransferPairsDialog({ source, target, pairs, onClose }: Props) {
  const { t } = useTranslation();
  const { namespaces } = useScope();
  const inspection = useQuery({
    queryKey: ['promotion', source, target, pairs],
    queryFn: () => inspect(source, target, pairs),
    // The lines must not change while the user selects among them.
    staleTime: 'static',
    gcTime: 0,
  });
  const promotions = inspection.data;
  const [skips, setSkips] = useState<Record<string, ReadonlySet<number>>>({});
  const included = pairs.filter((one) => {
    const count = skips[placeOf(one)]?.size ?? 0;
    return count === 0 || count !== promotions?.get(placeOf(one))?.changes.length;
  });
  const misplacedIn = (place: string) =>
    skips[place] && findMisplaced(promotions?.get(place)?.lines ?? [], skips[place]);
  const unchecked = promotions ? pairs.filter(bringsContent).length - promotions.size : 0;
  const proposal = useProposal(target, included);
  const name = labelOf(namespaces, source);
  const removed = pairs.filter((one) => !one.source).length;
  const edits = included.map((one): Edit => {
    const [promotion, skipped] = [promotions?.get(placeOf(one)), skips[placeOf(one)]];
    const base = { baseDigest: one.targetDigest ?? NO_DIGEST };
    if (promotion && skipped && skipped.size > 0) return { ...partialEdit(promotion, skipped), ...base };
    return {
      groupName: one.groupName,
      dataId: one.dataId,
      ...base,
      ...(one.source ? { from: source, fromDigest: one.sourceDigest ?? NO_DIGEST } : { remove: true }),
    };
  });
  const subject = {
    read: () => inspect(source, target, pairs),
    describe: (all: typeof promotions) =>
      Object.fromEntries(
        [...(all ?? [])].map(([place, one]) => [place, { source: one.source.content, target: one.target?.content }]),
      ),
  };
  // After a refusal, the user chooses again from the current comparison.
  const send = () => proposal.open(() => unlessChanged(subject, promotions, () => proposal.store(edits), onClose));

  return (
    <Dialog
      width={900}
      title={
        <InNamespace id={target}>
          {t('Promote {count} {count:configuration|configurations} to', { count: edits.length })}
        </InNamespace>
      }
      okText={t(proposal.button ?? 'Publish')}
      okButtonProps={{
        loading: proposal.isBusy,
        disabled: !promotions || edits.length === 0 || Object.keys(skips).some(misplacedIn),
        danger: proposal.isDirect && removed > 0,
      }}
      onOk={async () => (await send()) && onClose()}
      onCancel={onClose}
    >
      <p>{t('The selected changes from {name} are published together.', { name })}</p>
      <AffectedList
        configs={included.map((one) => ({
          ...one,
          effect: effectOf({ before: one.target, after: one.source }),
        }))}
      />
      {inspection.isPending && <Spin />}
      {inspection.error && <Failure error={inspection.error} retry={() => void inspection.refetch()} />}
      {[...(promotions ?? [])].map(([place, promotion], index) => (
        <LinePicker
          key={place}
          promotion={promotion}
          misplaced={misplacedIn(place)}
          startsOpen={index === 0}
          skipped={skips[place] ?? new Set()}
          onChange={(skipped) => setSkips({ ...skips, [place]: skipped })}
        />
      ))}
      {unchecked > 0 && (
        <Alert
          type="warning"
          showIcon
          className="gap-below"
          title={t(
            '{count} {count:configuration is|configurations are} copied whole, without a check of the values. The console checks at most {max} configurations. It does not check configurations named cipher-*.',
            { count: unchecked, max: INSPECTED_MAX },
          )}
        />
      )}
      {removed > 0 && (
        <Alert
          type="warning"
          showIcon
          title={t('{count} {count:is|are} deleted, because {name} does not have {count:it|them}.', {
            count: removed,
            name,
          })}
        />
      )}
      <RequestChoice proposal={proposal} now="Publish now" alwaysNoted />
    </Dialog>
  );
}
