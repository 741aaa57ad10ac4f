import { Alert, Button, Checkbox, Tag } from 'antd';
import { useState } from 'react';
import { plain } from '../../components/text';
import { DiffView } from '../../editor/DiffView';
import { useTranslation } from '../../i18n';
import { placeOf } from '../requests/places';
import { resultOf, type Promotion } from './promotion';
import './linePicker.css';

const LINES_AT_A_TIME = 200;

interface Props {
  promotion: Promotion;
  /** The indexes of the lines that are not promoted. */
  skipped: ReadonlySet<number>;
  onChange: (skipped: ReadonlySet<number>) => void;
  /** A key that the selection would damage. */
  misplaced: string | undefined;
  startsOpen: boolean;
}

/** Selects the lines of a configuration that are promoted, and shows the result. */
export function LinePicker({ promotion, skipped, onChange, misplaced, startsOpen }: Props) {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(startsOpen);
  const [limit, setLimit] = useState(LINES_AT_A_TIME);
  const { source, target, changes } = promotion;
  const name = plain(placeOf(source));
  const count = changes.length - skipped.size;
  const specific = changes.filter((one) => one.isSpecific);
  const risky = specific.filter((one) => !skipped.has(one.index)).length;
  const select = (some: Promotion['changes'], isSelected: boolean) => {
    const next = new Set(skipped);
    some.forEach(({ index }) => (isSelected ? next.delete(index) : next.add(index)));
    onChange(next);
    setOpen(true);
  };
  if (changes.length === 0) return null;
  return (
    <div className="line-picker" role="group" aria-label={name}>
      <div className="line-picker-head">
        <Checkbox
          checked={skipped.size === 0}
          indeterminate={count > 0 && skipped.size > 0}
          onChange={(event) => select(changes, event.target.checked)}
        >
          {name}
        </Checkbox>
        <Button size="small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t('Select lines ({count} of {all})', { count, all: changes.length })}
        </Button>
      </div>
      {specific.length > 0 && (
        <Alert
          type={risky > 0 ? 'warning' : 'info'}
          showIcon
          title={
            risky > 0
              ? t('{count} selected {count:line looks|lines look} specific to an environment.', {
                  count: risky,
                })
              : t('The marked lines are left out. Check the other lines yourself.')
          }
          action={
            <Button size="small" onClick={() => select(specific, risky === 0)}>
              {risky > 0 ? t('Leave out') : t('Include')}
            </Button>
          }
        />
      )}
      {misplaced && (
        <Alert
          type="error"
          showIcon
          title={t(
            'This selection would move, duplicate or lose the key {key}. Select or clear all lines of that key and of its parent together.',
            { key: plain(misplaced) },
          )}
        />
      )}
      {isOpen && (
        <div>
          <div className="line-picker-lines">
            {changes.slice(0, limit).map((one) => (
              <Checkbox
                key={one.index}
                checked={!skipped.has(one.index)}
                onChange={(event) => select([one], event.target.checked)}
              >
                {one.before !== undefined && <code className="old">− {plain(one.before)}</code>}
                {one.after !== undefined && <code className="new">+ {plain(one.after)}</code>}
                {one.isSpecific && <Tag color="gold">{t('Check this value')}</Tag>}
              </Checkbox>
            ))}
            {changes.length > limit && (
              <Button size="small" onClick={() => setLimit(limit + LINES_AT_A_TIME)}>
                {t('Show more lines')}
              </Button>
            )}
          </div>
          <DiffView
            before={target?.content ?? ''}
            after={resultOf(promotion, skipped)}
            format={source.type}
            captions={[t('Published now'), t('After publishing')]}
          />
        </div>
      )}
    </div>
  );
}
