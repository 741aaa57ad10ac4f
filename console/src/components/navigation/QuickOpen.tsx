import { AppstoreOutlined, FileSearchOutlined, FileTextOutlined, SearchOutlined } from '@ant-design/icons';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Input, Modal } from 'antd';
import { useDeferredValue, useState } from 'react';
import { useNavigate } from 'react-router';
import { listConfigs } from '../../api/configs';
import { listServices } from '../../api/services';
import { useScope } from '../../app/session';
import { useTranslation } from '../../i18n';
import { configPath, searchPath, servicePath } from './paths';
import { plain } from '../text';

const COUNT = 8;

const ICONS = {
  config: <FileTextOutlined />,
  service: <AppstoreOutlined />,
  text: <FileSearchOutlined />,
};

interface Hit {
  kind: keyof typeof ICONS;
  name: string;
  group: string;
  path: string;
}

async function find(namespaceId: string, text: string): Promise<Hit[]> {
  const [configs, services] = await Promise.all([
    listConfigs({ namespaceId, dataId: text, pageNo: 1, pageSize: COUNT }),
    listServices({ namespaceId, name: text, pageNo: 1, pageSize: COUNT }),
  ]);
  return [
    ...services.pageItems.map((one): Hit => ({
      kind: 'service',
      name: one.serviceName,
      group: one.groupName,
      path: servicePath(one),
    })),
    ...configs.pageItems.map((one): Hit => ({
      kind: 'config',
      name: one.dataId,
      group: one.groupName,
      path: configPath(one),
    })),
  ];
}

/** Finds services and configurations by their names, from any page, or leads to the search in contents. */
export function QuickOpen({ open, onClose }: { open: boolean; onClose: () => void }) {
  const { t } = useTranslation();
  return (
    <Modal
      open={open}
      onCancel={onClose}
      footer={null}
      closable={false}
      destroyOnHidden
      title={t('Find')}
      width={560}
      className="quick"
    >
      <Finder onClose={onClose} />
    </Modal>
  );
}

function Finder({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const navigate = useNavigate();
  const [text, setText] = useState('');
  const [chosen, setChosen] = useState(0);
  const wanted = useDeferredValue(text.trim());
  const hits = useQuery({
    queryKey: ['find', namespaceId, wanted],
    queryFn: () => find(namespaceId, wanted),
    placeholderData: keepPreviousData,
  });
  const inContents: Hit = {
    kind: 'text',
    name: t('Search the contents for “{text}”', { text: wanted }),
    group: t('All namespaces'),
    path: searchPath(namespaceId, wanted),
  };
  const found = [...(hits.data ?? []), ...(wanted === '' ? [] : [inContents])];

  const go = (hit: Hit | undefined) => {
    if (!hit) return;
    onClose();
    void navigate(hit.path);
  };

  return (
    <>
      <Input
        autoFocus
        variant="borderless"
        size="large"
        prefix={<SearchOutlined />}
        role="combobox"
        aria-expanded={found.length > 0}
        aria-controls="hits"
        aria-activedescendant={found.length > 0 ? `hit-${chosen}` : undefined}
        aria-label={t('Name of a service or configuration')}
        placeholder={t('Name of a service or configuration')}
        value={text}
        onChange={(event) => {
          setText(event.target.value);
          setChosen(0);
        }}
        onKeyDown={(event) => {
          const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
          if (step !== undefined) {
            event.preventDefault();
            setChosen((chosen + step + found.length) % Math.max(found.length, 1));
          } else if (event.key === 'Enter') {
            go(found[chosen]);
          }
        }}
      />
      {hits.data?.length === 0 && <p className="muted no-hits">{t('Nothing in this namespace has such a name.')}</p>}
      <ul className="hits" role="listbox" id="hits" aria-label={t('Find')}>
        {found.map((hit, index) => (
          <li
            key={hit.path}
            role="option"
            id={`hit-${index}`}
            aria-selected={index === chosen}
            onMouseEnter={() => setChosen(index)}
            onClick={() => go(hit)}
          >
            {ICONS[hit.kind]}
            <span className="hit-name">{plain(hit.name)}</span>
            <span className="muted">{plain(hit.group)}</span>
          </li>
        ))}
      </ul>
    </>
  );
}
