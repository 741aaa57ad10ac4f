import { Alert, Input, Radio, Select } from 'antd';
import { useSession } from '../../app/session';
import { plain } from '../../components/text';
import { useTranslation, type Text } from '../../i18n';
import { Refusal } from './Refusal';
import { RevisionWarning } from './RevisionWarning';
import { TEXT_COUNT, titleOf } from './texts';
import type { Proposal, Way } from './useProposal';

interface Props {
  proposal: Proposal;
  /** Name of the direct change. */
  now: Text;
  /** Whether the direct change takes a note too, because it is a request that is published at once. */
  alwaysNoted?: boolean;
}

/** Lets the user choose between a direct change, a new request, and one of their open requests. */
export function RequestChoice({ proposal, now, alwaysNoted = false }: Props) {
  const { t } = useTranslation();
  const { username } = useSession();
  const { way, isReviewed, mine, joined, replaced } = proposal;
  const ways = [
    ...(isReviewed ? [] : [{ value: 'now', label: t(now) }]),
    { value: 'new', label: t('Make a change request') },
    ...(joined ? [{ value: 'join', label: t('Add to my open request') }] : []),
  ];
  return (
    <div className="request-choice">
      {isReviewed && (
        <Alert
          type={username === '' ? 'error' : 'info'}
          showIcon
          title={
            username === ''
              ? t('This namespace is protected, so changes need a login, and this console has none.')
              : t('This namespace is protected: a second user has to approve the change.')
          }
        />
      )}
      {ways.length > 1 && (
        <Radio.Group
          aria-label={t('How to make the change')}
          value={way}
          onChange={({ target }) => proposal.setWay(target.value as Way)}
          options={ways}
        />
      )}
      {(way === 'new' || (way === 'now' && alwaysNoted)) && (
        <Input.TextArea
          rows={2}
          count={TEXT_COUNT}
          aria-label={t('Note')}
          placeholder={t('Note: what changes, and why')}
          value={proposal.note}
          onChange={({ target }) => proposal.setNote(target.value)}
        />
      )}
      {way === 'join' && joined && (
        <>
          <Select
            aria-label={t('Change request')}
            value={joined.id}
            onChange={proposal.setJoinedId}
            options={mine.map((one) => ({ value: one.id, label: titleOf(one, t) }))}
          />
          <RevisionWarning request={joined} />
          {replaced.length > 0 && (
            <Alert
              type="warning"
              showIcon
              title={t('This replaces what the request proposes for {names}.', {
                names: plain(replaced.map((one) => one.dataId).join(', ')),
              })}
            />
          )}
        </>
      )}
      <Refusal attempt={proposal.attempt} />
    </div>
  );
}
