import { useQuery } from '@tanstack/react-query';
import { Alert, Input, Radio } from 'antd';
import { useMemo, useState } from 'react';
import { listListeningClients } from '../../api/configs';
import type { ConfigFields, ConfigKey, GrayClients, GrayRelease } from '../../api/types';
import { Dialog } from '../../components/actions/Dialog';
import { Masked } from '../../components/Masked';
import { InNamespace } from '../../components/NamespaceTag';
import { SilentNodes } from '../../components/status/SilentNodes';
import { plain } from '../../components/text';
import { DiffView } from '../../editor/DiffView';
import { describe, findProblems } from '../../editor/problems';
import { useTranslation } from '../../i18n';
import { RequestChoice } from '../requests/RequestChoice';
import { useProposal, type Proposal } from '../requests/useProposal';
import { AffectedApps, LISTENERS_MAX } from './AffectedApps';
import { FieldChanges } from './FieldChanges';
import { clientsOf, isOnGray, parseRule, reaches, typedOf, type TypedClients } from './grayClients';
import { GrayPicker } from './GrayPicker';
import { GrayRule } from './GrayRule';
import { PendingRequests } from './PendingRequests';

/** Clients that receive a content. */
export type Audience = 'all' | GrayClients | { tag: string };

interface Props {
  place: ConfigKey;
  /** Null for a configuration that does not exist. */
  before: ConfigFields | null;
  after: ConfigFields;
  grays: GrayRelease[];
  /** Whether a gray release is chosen at first. */
  isGray: boolean;
  onPublish: (audience: Audience) => Promise<void>;
  onPropose: (proposal: Proposal) => Promise<unknown>;
  onClose: () => void;
}

type Kind = 'all' | GrayRelease['kind'];

/** Returns null while the rule is incomplete. */
function audienceOf(kind: Kind, clients: TypedClients, tag: string): Audience | null {
  if (kind === 'all') return kind;
  if (kind === 'address') return clientsOf(clients);
  return tag === '' ? null : { tag };
}

/** Shows what will change, for whom, and what is wrong with it. */
export function PublishDialog({ place, before, after, grays, isGray, onPublish, onPropose, onClose }: Props) {
  const { t } = useTranslation();
  const proposal = useProposal(place.namespaceId, [place]);
  const [chosenKind, setKind] = useState<Kind>(isGray ? 'address' : 'all');
  // The clients of a request are chosen when it is published.
  const kind = proposal.isDirect ? chosenKind : 'all';
  const [clients, setClients] = useState(() => typedOf(''));
  const [tag, setTag] = useState('');
  const [isBusy, setBusy] = useState(false);
  const { content, type } = after;
  const first = useMemo(() => findProblems(type, content).find((one) => one.severity === 'error'), [type, content]);
  const linesBefore = content.slice(0, first?.from ?? 0).split('\n');
  const listeners = useQuery({
    queryKey: ['configs', 'listeners', place, 'affected'],
    queryFn: () => listListeningClients(place, 1, LISTENERS_MAX),
    enabled: before !== null,
    gcTime: 0,
  }).data;
  const count = listeners ? listeners.totalCount - listeners.grayCount : '…';
  const audience = audienceOf(kind, clients, tag.trim());
  // A configuration has one release by addresses, and one for each tag.
  const replaced = grays.find((one) => one.kind === kind && (kind === 'address' || one.rule === tag.trim()));
  const selected = clientsOf(clients);
  const affected = (listeners?.pageItems ?? []).filter((one) =>
    kind === 'all'
      ? !isOnGray(one, grays)
      : [selected, replaced && parseRule(replaced.rule)].some((rule) => rule && reaches(rule, one.ip)),
  );

  const publish = async () => {
    if (!audience) return;
    setBusy(true);
    await (proposal.isDirect ? onPublish(audience) : onPropose(proposal));
    setBusy(false);
  };

  return (
    <Dialog
      width={1000}
      title={
        <InNamespace>
          {t(proposal.isDirect ? 'Publish {name}' : 'Request a change of {name}', {
            name: plain(place.dataId),
          })}
        </InNamespace>
      }
      okText={t(proposal.button ?? (kind === 'all' ? 'Publish' : 'Start the gray release'))}
      okButtonProps={{ loading: isBusy, disabled: !audience }}
      onOk={publish}
      onCancel={onClose}
    >
      <PendingRequests place={place} isReplacing={proposal.isDirect && kind === 'all'} />
      {first && !proposal.attempt.mayForce && (
        <Alert
          type="warning"
          showIcon
          className="gap-below"
          title={t('This is not valid {format}: line {line}, column {column}: {problem}', {
            format: type.toUpperCase(),
            line: linesBefore.length,
            column: (linesBefore.at(-1)?.length ?? 0) + 1,
            problem: describe(first, t),
          })}
        />
      )}
      <Masked names={place}>
        <DiffView
          before={before?.content ?? ''}
          after={content}
          format={type}
          captions={[t('Published now'), t('After publishing')]}
        />
      </Masked>
      {kind === 'all' && <FieldChanges before={before} after={after} />}
      <RequestChoice proposal={proposal} now="Publish now" />
      {before && proposal.isDirect && (
        <div className="audience">
          <Radio.Group
            aria-label={t('Clients')}
            value={kind}
            onChange={(event) => setKind(event.target.value as Kind)}
            options={[
              {
                value: 'all',
                label:
                  grays.length === 0
                    ? t('To all clients ({count} {count:listens|listen} now)', { count })
                    : t('To all clients outside of gray releases ({count} {count:listens|listen} now)', { count }),
              },
              { value: 'address', label: t('Gray release (Beta): some addresses, or a percentage') },
              { value: 'tag', label: t('Gray release: clients with a tag') },
            ]}
          />
          {kind === 'tag' && (
            <Input
              autoFocus
              value={tag}
              placeholder="canary"
              aria-label={t('Tag')}
              onChange={({ target }) => setTag(target.value)}
            />
          )}
        </div>
      )}
      {kind === 'address' && <GrayPicker places={[place]} value={clients} onChange={setClients} />}
      {listeners && kind !== 'tag' && (
        <AffectedApps listeners={affected} omitted={listeners.totalCount - listeners.pageItems.length} />
      )}
      {listeners && <SilentNodes nodes={listeners.silentNodes} />}
      {kind === 'all' && grays.length > 0 && (
        <Alert
          type="warning"
          showIcon
          className="gap-above"
          title={t('Clients of gray releases do not receive this ({count} {count:listens|listen} now).', {
            count: listeners?.grayCount ?? '…',
          })}
          description={grays.map((one) => (
            <GrayRule key={one.name} release={one} />
          ))}
        />
      )}
      {replaced && (
        <Alert
          type="warning"
          showIcon
          className="gap-above"
          title={
            <>
              {t('This replaces a gray release:')} <GrayRule release={replaced} />
            </>
          }
        />
      )}
    </Dialog>
  );
}
