import { useQuery } from '@tanstack/react-query';
import { Alert, Input, Radio } from 'antd';
import { useMemo, useState } from 'react';
import { listListeningClients } from '../../api/configs';
import type { ConfigFields, ConfigKey, GrayRelease } from '../../api/types';
import { Dialog } from '../../components/Dialog';
import { InNamespace } from '../../components/NamespaceTag';
import { addressesIn, plain } from '../../components/text';
import { DiffView } from '../../editor/DiffView';
import { findProblems } from '../../editor/problems';
import { useTranslation } from '../../i18n';
import { FieldChanges } from './FieldChanges';
import { GrayRule } from './GrayRule';

/** Clients that receive a content. */
export type Audience = 'all' | Pick<GrayRelease, 'kind' | 'rule'>;

interface Props {
  place: ConfigKey;
  /** Null for a configuration that does not exist. */
  before: ConfigFields | null;
  after: ConfigFields;
  grays: GrayRelease[];
  onPublish: (audience: Audience) => Promise<void>;
  onClose: () => void;
}

type Kind = 'all' | GrayRelease['kind'];

/** Returns null while the rule is incomplete. */
function audienceOf(kind: Kind, typed: string): Audience | null {
  if (kind === 'all') return kind;
  const rule = kind === 'tag' ? typed : addressesIn(typed).join(',');
  return rule === '' ? null : { kind, rule };
}

/** Shows what will change, for whom, and what is wrong with it. */
export function PublishDialog({ place, before, after, grays, onPublish, onClose }: Props) {
  const { t } = useTranslation();
  const [kind, setKind] = useState<Kind>('all');
  const [rule, setRule] = useState('');
  const [isBusy, setBusy] = useState(false);
  const { content, type } = after;
  const first = useMemo(
    () => findProblems(type, content).find((one) => one.severity === 'error'),
    [type, content],
  );
  const listeners = useQuery({
    queryKey: ['configs', 'listeners', place, 'count'],
    queryFn: () => listListeningClients(place, 1, 1),
    enabled: before !== null,
    gcTime: 0,
  }).data;
  const count = listeners ? listeners.totalCount - listeners.grayCount : '…';
  const audience = audienceOf(kind, rule.trim());
  // A configuration has one release by addresses, and one for each tag.
  const replaced = grays.find(
    (one) => one.kind === kind && (kind === 'address' || one.rule === rule.trim()),
  );

  const publish = async () => {
    if (!audience) return;
    setBusy(true);
    await onPublish(audience);
    setBusy(false);
  };

  return (
    <Dialog
      width={1000}
      title={<InNamespace>{t('Publish {name}', { name: plain(place.dataId) })}</InNamespace>}
      okText={t('Publish')}
      okButtonProps={{ loading: isBusy, disabled: !audience }}
      onOk={publish}
      onCancel={onClose}
    >
      {first && (
        <Alert
          type="warning"
          showIcon
          className="gap-below"
          title={t('This is not valid {format}: line {line}: {problem}', {
            format: type.toUpperCase(),
            line: content.slice(0, first.from).split('\n').length,
            problem: first.message,
          })}
        />
      )}
      <DiffView
        before={before?.content ?? ''}
        after={content}
        format={type}
        captions={[t('Published now'), t('After publishing')]}
      />
      {kind === 'all' && <FieldChanges before={before} after={after} />}
      {before && (
        <div className="audience">
          <Radio.Group
            value={kind}
            onChange={(event) => setKind(event.target.value as Kind)}
            options={[
              {
                value: 'all',
                label:
                  grays.length === 0
                    ? t('To all clients ({count} {count:listens|listen} now)', { count })
                    : t(
                        'To all clients outside of gray releases ({count} {count:listens|listen} now)',
                        { count },
                      ),
              },
              { value: 'address', label: t('Only to some addresses') },
              { value: 'tag', label: t('Only to clients with a tag') },
            ]}
          />
          {kind !== 'all' && (
            <Input
              autoFocus
              value={rule}
              status={rule !== '' && !audience ? 'error' : ''}
              placeholder={kind === 'tag' ? 'canary' : '10.0.0.5,10.0.0.6'}
              aria-label={kind === 'tag' ? t('Tag') : t('Addresses')}
              onChange={({ target }) => setRule(target.value)}
            />
          )}
        </div>
      )}
      {kind === 'all' && grays.length > 0 && (
        <Alert
          type="warning"
          showIcon
          className="gap-above"
          title={t(
            'Clients of gray releases do not receive this ({count} {count:listens|listen} now).',
            {
              count: listeners?.grayCount ?? '…',
            },
          )}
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
