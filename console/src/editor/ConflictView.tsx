import { Button, Radio } from 'antd';
import { useMemo, useState } from 'react';
import { plain } from '../components/text';
import { useTranslation } from '../i18n';
import { compare, join, type Choice, type Region } from './merge';

interface Props {
  base: string;
  theirs: string;
  ours: string;
  /** The number of open choices beside the text. */
  otherConflicts?: number;
  onMerged: (text: string) => void;
}

const CONTEXT_LINES = 2;

const shown = (line: string) => plain(line.replace(/\r$/, ''));

/** Shows what two people have changed in a text, and joins it. */
export function ConflictView(props: Props) {
  // A choice holds only for the lines that the user has seen.
  return <Regions key={props.theirs} {...props} />;
}

function Regions({ base, theirs, ours, otherConflicts = 0, onMerged }: Props) {
  const { t } = useTranslation();
  const [choices, setChoices] = useState<Record<number, Choice>>({});
  const regions = useMemo(() => compare(base, theirs, ours), [base, theirs, ours]);
  const open = regions.filter((one, i) => one.kind === 'conflict' && !choices[i]).length + otherConflicts;

  return (
    <div className="conflict">
      <div className="conflict-head">
        <span>{t('On the server now')}</span>
        <span>{t('When you began')}</span>
        <span>{t('Yours')}</span>
      </div>
      {regions.map((region, index) =>
        region.kind === 'same' ? (
          <Same key={index} lines={region.base} />
        ) : (
          <Changed
            key={index}
            region={region}
            choice={choices[index]}
            onChoice={(choice) => setChoices({ ...choices, [index]: choice })}
          />
        ),
      )}
      <div className="conflict-foot">
        <span>
          {open > 0
            ? t('Both changed the same lines in {count} {count:place|places}. Choose what to keep.', {
                count: open,
              })
            : t('All changes fit together.')}
        </span>
        <Button type="primary" disabled={open > 0} onClick={() => onMerged(join(regions, choices))}>
          {t('Put the result into the editor')}
        </Button>
      </div>
    </div>
  );
}

function Same({ lines }: { lines: string[] }) {
  const { t } = useTranslation();
  const hidden = lines.length - 2 * CONTEXT_LINES;
  if (hidden <= 1) return <pre className="conflict-same">{lines.map(shown).join('\n')}</pre>;
  return (
    <pre className="conflict-same">
      {lines.slice(0, CONTEXT_LINES).map(shown).join('\n')}
      <i>{t('{count} equal lines', { count: hidden })}</i>
      {lines.slice(-CONTEXT_LINES).map(shown).join('\n')}
    </pre>
  );
}

const column = (lines: string[], isChanged: boolean) => (
  <pre className={isChanged ? 'changed' : ''}>{lines.length === 0 ? <i>∅</i> : lines.map(shown).join('\n')}</pre>
);

interface ChangedProps {
  region: Region;
  choice: Choice | undefined;
  onChoice: (choice: Choice) => void;
}

function Changed({ region, choice, onChoice }: ChangedProps) {
  const { t } = useTranslation();
  return (
    <div className="conflict-region" data-kind={region.kind}>
      <div className="conflict-columns">
        {column(region.theirs, region.kind !== 'ours')}
        {column(region.base, false)}
        {column(region.ours, region.kind !== 'theirs')}
      </div>
      {region.kind === 'conflict' && (
        <Radio.Group
          size="small"
          optionType="button"
          value={choice ?? null}
          onChange={(event) => onChoice(event.target.value as Choice)}
          options={[
            { value: 'theirs', label: t('Keep the server’s') },
            { value: 'ours', label: t('Keep mine') },
            { value: 'all', label: t('Keep both') },
          ]}
        />
      )}
    </div>
  );
}
