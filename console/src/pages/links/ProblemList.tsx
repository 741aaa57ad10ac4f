import { Button, Table } from 'antd';
import type { LinkOptions, Problem, Problems } from '../../api/links';
import { plain } from '../../components/text';
import { useTranslation, type Text } from '../../i18n';
import { NameList } from './NameList';
import { OverwriteButton } from './OverwriteButton';
import { useOverwrite } from './useOverwrite';

/** Replaces the server's reasons that name a command or a flag, by the code of the problem. */
const REASONS: Record<string, Text> = {
  'changed-here':
    'This cluster has its own version. The link keeps that version until you make both sides equal, or click "Overwrite".',
  'changed-there':
    'The other side has its own version. The link keeps that version until you make both sides equal, or click "Overwrite".',
  'removed-here':
    'It was removed in this cluster. Remove it on the other side too, or click "Overwrite" to copy it again.',
  'removed-there':
    'It was removed on the other side. Remove it in this cluster too, or click "Overwrite" to copy it again.',
  'edit-refused':
    'Somebody has edited this copy on the other side. The link keeps the edit until you make the same change to the original, or click "Overwrite".',
  'many-removed':
    'Many configurations have disappeared from the source at once. If that was intended, click "Overwrite". The link then deletes this copy.',
  protected:
    'The namespace is protected in this cluster. In "More options" of the link, set "User in this cluster". That user needs an exempt role, and the right to write to all namespaces of the link.',
  secret:
    'This cluster stores it encrypted, but the other side may store it unencrypted. You can allow the copy in "More options" of the link.',
  'details-differ':
    'the content is equal, but the type, the description or the tags differ. To copy them too, click "Overwrite"',
};

/** What overwriting does, by the code of the problem. */
const EFFECTS: Record<string, Text> = {
  'changed-here': 'The version of the other side replaces the version of this cluster.',
  'changed-there': 'The version of this cluster replaces the version of the other side.',
  'removed-here': 'The link creates the configuration again in this cluster.',
  'removed-there': 'The link creates the configuration again on the other side.',
  'edit-refused': 'The link discards the edit, and gives the copy the values of its original.',
  'many-removed': 'The link deletes the copy, because the original was deleted.',
};

/** The headings of the problems that are no difference between the sides, by their code. */
const NOTES: Record<string, Text> = {
  'edit-undone': 'Undone: {reason}:',
  'login-outdated': 'Warning: {reason}:',
};

/** Groups problems by a text, and keeps their order. */
function groupBy(problems: Problem[], textOf: (problem: Problem) => string) {
  return [...new Set(problems.map(textOf))].map((text) => {
    const group = problems.filter((one) => textOf(one) === text);
    const names = group.map((one) => one.item);
    return { text, list: { names, count: names.length }, canOverwrite: group[0]?.canOverwrite };
  });
}

interface Props {
  list: Problems;
  /** A preview has no link yet, so it offers no overwriting. */
  link?: LinkOptions;
}

/** Shows what a link does not copy, with the reasons. */
export function ProblemList({ list: { problems, problemCount }, link }: Props) {
  const { t } = useTranslation();
  const overwrite = useOverwrite();
  const reasonOf = (one: Problem) => {
    const own = REASONS[one.code];
    return own ? t(own) : plain(t.field(one, 'reason'));
  };
  const headingOf = (one: Problem) => t(NOTES[one.code] ?? 'Not copied, because {reason}:', { reason: reasonOf(one) });
  const urgent = problems.filter((one) => one.needsAction);
  const harmless = problems.filter((one) => !one.needsAction);
  const resolvable = urgent.filter((one) => one.canOverwrite);
  const unlisted = problemCount - urgent.length;

  const ask = ({ name }: LinkOptions, title: string, chosen: Problem[], includesUnlisted: boolean) =>
    overwrite(
      name,
      // Sending the names protects a conflict that has appeared since the dialog was opened.
      includesUnlisted ? ['*'] : chosen.map((one) => one.item),
      title,
      <div className="remarks">
        {groupBy(chosen, (one) => {
          const effect = EFFECTS[one.code];
          return effect ? t(effect) : reasonOf(one);
        }).map(({ text, list }) => (
          <div key={text} className="gap-below">
            {text}
            {chosen.length > 1 && <NameList list={list} />}
          </div>
        ))}
        {includesUnlisted && (
          <p className="problem">{t('The link also overwrites the conflicts that are not listed here.')}</p>
        )}
      </div>,
    );

  return (
    <>
      {urgent.length > 0 && (
        <>
          <div className="link-part">
            <b>{t('{count} {count:problem|problems}', { count: problemCount })}</b>
            {link !== undefined && resolvable.length > 1 && (
              <Button
                size="small"
                danger
                onClick={() => ask(link, t('Overwrite all conflicts?'), resolvable, unlisted > 0)}
              >
                {t('Overwrite all')}
              </Button>
            )}
          </div>
          <Table<Problem>
            size="small"
            dataSource={urgent}
            rowKey={(one) => `${one.item} ${one.reason}`}
            pagination={{ pageSize: 10, hideOnSinglePage: true, showSizeChanger: false }}
            columns={[
              {
                title: t('Name'),
                width: '32%',
                render: (_, one) => plain(t.field(one, 'item')),
              },
              { title: t('Reason'), render: (_, one) => reasonOf(one) },
              {
                title: <span className="unseen">{t('Actions')}</span>,
                hidden: link === undefined,
                align: 'right',
                render: (_, one) =>
                  link !== undefined &&
                  one.canOverwrite && (
                    <Button
                      type="link"
                      size="small"
                      danger
                      onClick={() => ask(link, t('Overwrite {name}?', { name: plain(one.item) }), [one], false)}
                    >
                      {t('Overwrite')}
                    </Button>
                  ),
              },
            ]}
          />
          {unlisted > 0 && <p className="note">{t('and {count} more', { count: unlisted })}</p>}
        </>
      )}
      {groupBy(harmless, headingOf).map(({ text, list, canOverwrite }) => (
        <div key={text} className="gap-above">
          {text}
          <NameList list={list} />
          {link && canOverwrite && <OverwriteButton link={link} names={list.names} />}
        </div>
      ))}
      {link === undefined && problems.some((one) => one.canOverwrite) && (
        <p className="note">{t('The button "Overwrite" appears after the link has started.')}</p>
      )}
    </>
  );
}
