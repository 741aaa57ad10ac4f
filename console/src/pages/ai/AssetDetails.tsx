import { useQuery } from '@tanstack/react-query';
import { Alert, Flex, Radio, Skeleton, Tag } from 'antd';
import { useState } from 'react';
import { readAsset, type AssetKind } from '../../api/assets';
import { useScope } from '../../app/session';
import { Failure } from '../../components/status/Failure';
import { plain } from '../../components/text';
import { Time } from '../../components/time/Time';
import { useTranslation } from '../../i18n';
import './ai.css';
import { AssetActions } from './AssetActions';
import { PromptContent, SkillContent } from './AssetContent';

const STATUSES = {
  draft: { text: 'Draft', color: 'gold' },
  online: { text: 'Online', color: 'green' },
  offline: { text: 'Taken offline', color: 'default' },
} as const;

/** The versions and labels of a skill or a prompt, with the content of the selected version. */
export function AssetDetails({ kind, name }: { kind: AssetKind; name: string }) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const place = { kind, namespaceId, name };
  const [chosen, choose] = useState<string>();
  const {
    data: asset,
    error,
    refetch,
  } = useQuery({
    queryKey: ['configs', 'ai', place],
    queryFn: () => readAsset(place),
  });
  if (error && !asset) return <Failure error={error} retry={() => void refetch()} />;
  const shown = asset?.versions.find((one) => one.version === chosen) ?? asset?.versions[0];
  if (!asset || !shown) return <Skeleton title={false} />;
  const labels = Object.keys(asset.labels).filter((one) => asset.labels[one] === shown.version);
  const Content = kind === 'skills' ? SkillContent : PromptContent;
  return (
    <Flex vertical gap="middle" className="offer">
      {asset.switches?.enable === false && (
        <Alert type="warning" title={t('This skill is offline, so clients get none of its versions.')} />
      )}
      <Radio.Group
        aria-label={t('Version')}
        size="small"
        optionType="button"
        value={shown.version}
        onChange={({ target }) => choose(target.value as string)}
        options={asset.versions.map(({ version }) => ({ value: version, label: plain(version) }))}
      />
      <Flex gap="small" wrap align="center">
        <Tag color={STATUSES[shown.status].color}>{t(STATUSES[shown.status].text)}</Tag>
        {labels.map((label) => (
          <Tag key={label} color="blue">
            {plain(label)}
          </Tag>
        ))}
        <span className="muted">
          <Time at={shown.updateTime} />
          {[t.user(shown.author), shown.commitMsg].map((part) => part && ` · ${plain(part)}`)}
        </span>
      </Flex>
      <AssetActions place={place} asset={asset} shown={shown} />
      <Content place={place} shown={shown} />
    </Flex>
  );
}
