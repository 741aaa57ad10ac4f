import { useQuery } from '@tanstack/react-query';
import { Select, Skeleton } from 'antd';
import { useState } from 'react';
import { readPrompt, readSkillFiles, type AssetKey, type AssetVersion } from '../../api/assets';
import { Failure } from '../../components/status/Failure';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

const MAIN = 'SKILL.md';

interface Props {
  place: AssetKey;
  shown: AssetVersion;
}

/** Reads a version. The key has the version's time, so the files are read again only if they change. */
function useVersion<T>({ place, shown }: Props, read: (key: AssetKey, version: string) => Promise<T>) {
  const { data, error, refetch } = useQuery({
    queryKey: ['asset', place, shown.version, shown.updateTime],
    queryFn: () => read(place, shown.version),
    gcTime: 0,
  });
  const instead = error ? <Failure error={error} retry={() => void refetch()} /> : <Skeleton title={false} />;
  return { data, instead };
}

/** Shows the files of a skill as text. Markdown is not rendered, because any client may upload it. */
export function SkillContent(props: Props) {
  const { t } = useTranslation();
  const [chosen, choose] = useState(MAIN);
  const { data, instead } = useVersion(props, readSkillFiles);
  if (!data) return instead;
  const file = Object.hasOwn(data.resource, chosen) ? data.resource[chosen] : undefined;
  const paths = [MAIN, ...Object.keys(data.resource)];
  return (
    <section>
      <h2>{t('Files ({count})', { count: paths.length })}</h2>
      <Select
        className="asset-file"
        showSearch
        aria-label={t('File')}
        value={file ? chosen : MAIN}
        onChange={choose}
        options={paths.map((path) => ({ value: path, label: plain(path) }))}
      />
      {file?.metadata['encoding'] === 'base64' ? (
        <p className="muted">{t('This file is not UTF-8 text.')}</p>
      ) : (
        <pre className="asset-text" tabIndex={0}>
          {file?.content ?? data.skillMd}
        </pre>
      )}
    </section>
  );
}

export function PromptContent(props: Props) {
  const { t } = useTranslation();
  const { data, instead } = useVersion(props, readPrompt);
  if (!data) return instead;
  return (
    <section>
      <h2>{t('Template')}</h2>
      <pre className="asset-text" tabIndex={0}>
        {data.template}
      </pre>
      <ul>
        {data.variables.map(({ name, defaultValue, description }, index) => (
          <li key={index}>
            <code>{plain(defaultValue === undefined ? name : `${name} = ${defaultValue}`)}</code> {description}
          </li>
        ))}
      </ul>
    </section>
  );
}
