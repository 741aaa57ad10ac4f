import { useQuery } from '@tanstack/react-query';
import { Button, Checkbox, Spin } from 'antd';
import { useState } from 'react';
import { readCached, type CachedVersion, type HeldConfig } from '../../api/recovery';
import { Dialog } from '../../components/actions/Dialog';
import { Failure } from '../../components/status/Failure';
import { Masked } from '../../components/Masked';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

const MD5_SHOWN = 8;

export const canReturn = ({ bytes }: CachedVersion) => bytes !== undefined;

function clientsOf({ clients, clientCount }: CachedVersion) {
  const names = new Set(clients.map(({ ip, app }) => plain(app === '' || app === 'unknown' ? ip : `${ip} ${app}`)));
  return [...names, ...(clientCount > clients.length ? ['…'] : [])].join(', ');
}

function ContentDialog({ config, md5, onClose }: { config: HeldConfig; md5: string; onClose: () => void }) {
  const { t } = useTranslation();
  const { namespaceId, groupName, dataId } = config;
  const cached = useQuery({
    queryKey: ['cached', namespaceId, groupName, dataId, md5],
    queryFn: () => readCached(config, md5),
    gcTime: 0,
  });
  return (
    <Dialog
      title={`${plain(dataId)} · ${md5}`}
      width={800}
      onCancel={onClose}
      footer={<Button onClick={onClose}>{t('Close')}</Button>}
    >
      {cached.isPending && <Spin />}
      {cached.error && <Failure error={cached.error} retry={() => void cached.refetch()} />}
      {cached.data && (
        <Masked names={config}>
          <pre className="cached-content">{cached.data.content}</pre>
        </Masked>
      )}
    </Dialog>
  );
}

interface Props {
  config: HeldConfig;
  chosen: string | undefined;
  onChoose: (md5: string | undefined) => void;
}

/** The versions of a held configuration with their clients. At most one version is selected. */
export function Versions({ config, chosen, onChoose }: Props) {
  const { t } = useTranslation();
  const [shown, setShown] = useState<string>();
  return (
    <>
      {config.versions.map((one) => (
        <div key={one.md5}>
          <Checkbox
            disabled={!canReturn(one)}
            checked={chosen === one.md5}
            onChange={({ target }) => onChoose(target.checked ? one.md5 : undefined)}
          >
            <code title={plain(one.md5)}>{plain(one.md5.slice(0, MD5_SHOWN))}</code>
          </Checkbox>
          {t('{count} {count:client|clients}', { count: one.clientCount })}{' '}
          <span className="muted">{clientsOf(one)}</span>
          {canReturn(one) && (
            <Button type="link" size="small" onClick={() => setShown(one.md5)}>
              {t('Show the content')}
            </Button>
          )}
          {one.remark !== undefined && <div className="muted">{plain(t.field(one, 'remark'))}</div>}
        </div>
      ))}
      {shown !== undefined && <ContentDialog config={config} md5={shown} onClose={() => setShown(undefined)} />}
    </>
  );
}
