import { useQuery } from '@tanstack/react-query';
import { Flex, Radio, Skeleton, Tag } from 'antd';
import { useState, type ReactNode } from 'react';
import { readOffer, type Entry, type Kind } from '../../api/ai';
import { useScope } from '../../app/session';
import { Failure } from '../../components/status/Failure';
import { Code } from '../../components/Name';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { VersionActions } from './VersionActions';

/** Tools or skills, and endpoints, of a version. A URL stays text, since any client may name one. */
export function VersionDetails({ kind, entry }: { kind: Kind; entry: Entry }) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const [chosen, choose] = useState<string>();
  const version =
    [chosen, entry.latest].find((one) => one !== undefined && entry.versions.includes(one)) ??
    entry.versions.at(-1) ??
    '';
  const { data, error, refetch } = useQuery({
    queryKey: ['configs', 'ai', kind, namespaceId, entry.id, version],
    queryFn: () => readOffer(kind, namespaceId, entry.id, version),
    meta: { alsoFollows: 'services' },
  });
  return (
    <Flex vertical gap="middle" className="offer">
      <Radio.Group
        aria-label={t('Version')}
        size="small"
        optionType="button"
        value={version}
        onChange={({ target }) => choose(target.value as string)}
        options={entry.versions.toReversed().map((one) => ({ value: one, label: plain(one) }))}
      />
      <VersionActions kind={kind} entry={entry} version={version} />
      {error && <Failure error={error} retry={() => void refetch()} />}
      {!error && !data && <Skeleton title={false} />}
      {!error && data && (
        <>
          {data.description !== '' && <div>{data.description}</div>}
          <Section title={kind === 'mcp' ? t('Tools') : t('Skills')}>
            {data.abilities.map(({ name, description, parameters }, index) => (
              <li key={index}>
                <code>{plain(name)}</code> {description}
                {parameters.length > 0 && (
                  <div className="muted">{t('Parameters: {list}', { list: plain(parameters.join(', ')) })}</div>
                )}
              </li>
            ))}
          </Section>
          <Section title={t('Endpoints')}>
            {data.endpoints.map(({ url, transport }, index) => (
              <li key={index}>
                <Code text={url} /> <Tag>{plain(transport)}</Tag>
              </li>
            ))}
          </Section>
        </>
      )}
    </Flex>
  );
}

function Section({ title, children }: { title: string; children: ReactNode[] }) {
  const { t } = useTranslation();
  return (
    <section>
      <h2>{title}</h2>
      {children.length > 0 ? <ul>{children}</ul> : t('None')}
    </section>
  );
}
