import { Alert, Collapse, Pagination } from 'antd';
import { useState } from 'react';
import type { RollbackPlan, RollbackStep } from '../../api/rollback';
import { Masked } from '../../components/Masked';
import { plain } from '../../components/text';
import { DiffView } from '../../editor/DiffView';
import { useTranslation } from '../../i18n';
import { FieldChanges } from '../configs/FieldChanges';
import { effectOf, EffectTag, type Effect } from '../requests/AffectedList';
import { placeOf } from '../requests/places';

const PAGE_SIZE = 8;

/** Removals come first, because they do the most harm if they are unwanted. */
const ORDER: Effect[] = ['delete', 'create', 'change'];

/** The changes of a rollback, and the configurations that it cannot restore. */
export function PlanView({ plan }: { plan: RollbackPlan }) {
  const { t } = useTranslation();
  const [wantedPage, setPage] = useState(1);
  const having = (effect: Effect) => plan.changes.filter((one) => effectOf(one) === effect);
  const steps = ORDER.flatMap(having);
  const page = Math.max(1, Math.min(wantedPage, Math.ceil(steps.length / PAGE_SIZE)));
  const isKnown = plan.unknown.length === 0 && !plan.mayLackDeleted;
  const summary = t('{added} brought back, {changed} changed, {removed} removed. You can undo this like any request.', {
    added: having('create').length,
    changed: having('change').length,
    removed: having('delete').length,
  });
  return (
    <>
      <p role="status">{steps.length > 0 ? summary : isKnown && t('There is nothing to change.')}</p>
      <Warnings plan={plan} />
      {steps.length > 0 && (
        <Collapse
          size="small"
          className="gap-below"
          items={steps.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE).map((one) => ({
            key: placeOf(one),
            label: <Title step={one} />,
            children: <Differences step={one} />,
          }))}
        />
      )}
      <Pagination
        hideOnSinglePage
        size="small"
        showSizeChanger={false}
        current={page}
        pageSize={PAGE_SIZE}
        total={steps.length}
        onChange={setPage}
      />
    </>
  );
}

function Warnings({ plan }: { plan: RollbackPlan }) {
  const { t } = useTranslation();
  const withGray = plan.changes.filter((one) => one.hasGray);
  const names = (steps: RollbackStep[]) => ({ names: steps.map(placeOf).join(', ') });
  const [kept, ended] = [withGray.filter((one) => one.after), withGray.filter((one) => !one.after)];
  const unparsed = plan.changes.filter((one) => one.problem);
  const doubts = plan.unknown.map((one) => `${placeOf(one)}: ${t.field(one, 'reason')}`);
  const texts = [
    ...plan.warnings.map((one) => t.field(one, 'text')),
    kept.length > 0 && t('These gray releases go on, so their clients do not go back: {names}', names(kept)),
    ended.length > 0 && t('The removal also ends these gray releases: {names}', names(ended)),
    unparsed.length > 0 && t('These former contents have syntax errors: {names}', names(unparsed)),
    plan.remaining > 0 &&
      t(
        'Up to {count} more {count:change does|changes do} not fit into one request. Go back to the same time again afterwards.',
        {
          count: plan.remaining,
        },
      ),
  ].filter((text) => text !== false);
  return (
    <>
      {plan.unknown.length > 0 && (
        <Alert
          type="warning"
          showIcon
          className="gap-below compact"
          title={t('{count} {count:configuration|configurations} cannot be restored completely', {
            count: new Set(plan.unknown.map(placeOf)).size,
          })}
          description={
            <ul className="effects" tabIndex={0} aria-label={t('Configurations')}>
              {doubts.map((text) => (
                <li key={text}>{plain(text)}</li>
              ))}
            </ul>
          }
        />
      )}
      {texts.map((text) => (
        <Alert key={text} type="warning" showIcon className="gap-below" title={plain(text)} />
      ))}
    </>
  );
}

function Title({ step }: { step: RollbackStep }) {
  const { t } = useTranslation();
  const users = step.users.map((user) => t.user(user) || t('(no login)')).join(', ');
  return (
    <span className="breaking">
      <EffectTag effect={effectOf(step)} /> {plain(step.dataId)}{' '}
      <span className="muted">{plain(`${step.groupName} · ${t('undoes changes by {users}', { users })}`)}</span>
    </span>
  );
}

function Differences({ step }: { step: RollbackStep }) {
  const { t } = useTranslation();
  const { before, after } = step;
  return (
    <>
      {after && <FieldChanges before={before ?? null} after={after} />}
      {before?.md5 === after?.md5 ? (
        <p className="muted">{t('The content stays as it is.')}</p>
      ) : (
        <Masked names={step}>
          <DiffView
            before={before?.content ?? ''}
            after={after?.content ?? ''}
            format={(after ?? before)?.type ?? 'text'}
            captions={[t('Published now'), t('After going back')]}
          />
        </Masked>
      )}
    </>
  );
}
