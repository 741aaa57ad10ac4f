import { PlusOutlined } from '@ant-design/icons';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { App, Button, Dropdown, Segmented, Select, Tag } from 'antd';
import { memo, useCallback, useRef, useState } from 'react';
import { Link, useNavigate } from 'react-router';
import { exportFound, exportSelected, listConfigs, type ConfigFilter } from '../api/configs';
import type { ConfigSummary, Export } from '../api/types';
import { useScope, useSession } from '../app/session';
import { DataTable } from '../components/DataTable';
import { Heading } from '../components/navigation/Heading';
import { Name } from '../components/Name';
import { InNamespace } from '../components/NamespaceTag';
import { configPath, pathIn } from '../components/navigation/paths';
import { save } from '../components/actions/save';
import { SearchField } from '../components/forms/SearchField';
import { plain } from '../components/text';
import { Time } from '../components/time/Time';
import { useAction } from '../components/actions/useAction';
import { useUrlState } from '../components/navigation/useUrlState';
import { FORMATS } from '../editor/names';
import { useTranslation } from '../i18n';
import { InternalToggle } from './ai/InternalToggle';
import { CloneDialog } from './configs/CloneDialog';
import { DeleteDialog } from './configs/DeleteDialog';
import { DeletedList } from './configs/DeletedList';
import { GrayOnlyList } from './configs/GrayOnlyList';
import { ImportDialog } from './configs/ImportDialog';

const INITIAL = {
  dataId: '',
  groupName: '',
  appName: '',
  configTags: '',
  type: '',
  content: '',
  /** `all`, `gray` or `deleted`. */
  show: 'all',
  showInternal: false,
  sort: 'CREATED',
  descending: false,
  pageNo: 1,
  pageSize: 20,
};

type Dialog = 'delete' | 'clone' | 'import';

export default function ConfigsPage() {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const { canWrite } = useSession();
  const navigate = useNavigate();
  const [{ show, showInternal, sort, descending, ...filter }, setFilter] = useUrlState(INITIAL);
  const showsDeleted = show === 'deleted';
  const [selected, setSelected] = useState<ConfigSummary[]>([]);
  const [dialog, setDialog] = useState<Dialog | null>(null);
  const { modal } = App.useApp();
  const run = useAction();

  const query: ConfigFilter = { namespaceId, ...filter, grayOnly: show === 'gray' };
  const { pageNo, pageSize, ...searched } = filter;
  const isFiltered = show === 'gray' || Object.values(searched).some((value) => value !== '');
  // A search hides nothing, so that it finds the same configurations as its export.
  const internal = isFiltered || showInternal ? undefined : false;
  const listed = { ...query, internal, sort, descending } as ConfigFilter;
  const configs = useQuery({
    queryKey: ['configs', 'list', listed],
    queryFn: ({ signal }) => listConfigs(listed, signal),
    placeholderData: keepPreviousData,
    enabled: !showsDeleted,
  });
  const total = configs.data?.totalCount ?? 0;

  const close = () => {
    setDialog(null);
    setSelected([]);
  };
  const act = useCallback((config: ConfigSummary, action: Dialog) => {
    setSelected([config]);
    setDialog(action);
  }, []);
  const download = (exported: Promise<Export>) =>
    run(async () => {
      const { file, graysLeftOut: count } = await exported;
      save(file, `configurations-${namespaceId}.zip`);
      if (count === 0) return;
      modal.warning({
        title: t('{count} gray {count:release is|releases are} not in the export', { count }),
        content: t('It has the contents for all clients. A comment in its file .metadata.yml names the gray releases.'),
        okText: t('Close'),
      });
    }, 'Exported');

  return (
    <>
      <Heading title={<InNamespace>{t('Configurations')}</InNamespace>}>
        {canWrite && <Button onClick={() => setDialog('import')}>{t('Import')}</Button>}
        {total > 0 && !showsDeleted && (
          <Button onClick={() => void download(exportFound(query))}>
            {isFiltered ? t('Export all {count}', { count: total.toLocaleString() }) : t('Export')}
          </Button>
        )}
        {canWrite && (
          <Button
            type="primary"
            icon={<PlusOutlined />}
            onClick={() => void navigate(pathIn('/configs/edit', namespaceId))}
          >
            {t('New configuration')}
          </Button>
        )}
      </Heading>
      <GrayOnlyList />
      <div className="filters">
        <SearchField main value={filter.dataId} label={t('Data ID')} onSearch={(dataId) => setFilter({ dataId })} />
        <SearchField value={filter.groupName} label={t('Group')} onSearch={(groupName) => setFilter({ groupName })} />
        {!showsDeleted && (
          <>
            <SearchField
              value={filter.content}
              label={t('Text in the content')}
              onSearch={(content) => setFilter({ content })}
            />
            <SearchField
              value={filter.configTags}
              label={t('Tag')}
              onSearch={(configTags) => setFilter({ configTags })}
            />
            <SearchField
              value={filter.appName}
              label={t('Application')}
              onSearch={(appName) => setFilter({ appName })}
            />
            <Select
              allowClear
              className="short"
              placeholder={t('Format')}
              aria-label={t('Format')}
              value={filter.type === '' ? null : filter.type}
              onChange={(type: string | undefined) => setFilter({ type: type ?? '' })}
              options={FORMATS.map((format) => ({ value: format, label: format.toUpperCase() }))}
            />
          </>
        )}
        <Segmented
          aria-label={t('Show')}
          value={show}
          onChange={(next) => {
            setSelected([]);
            setFilter({ show: next });
          }}
          options={[
            { value: 'all', label: t('All') },
            { value: 'gray', label: t('Gray') },
            { value: 'deleted', label: t('Deleted') },
          ]}
        />
      </div>
      {filter.content !== '' && !showsDeleted && (
        <p className="muted">{t('The search covers gray releases, but no secret or encrypted contents.')}</p>
      )}
      {!isFiltered && !showsDeleted && (
        <InternalToggle
          isOn={showInternal}
          onChange={(isOn) => {
            setSelected([]);
            setFilter({ showInternal: isOn });
          }}
        />
      )}
      {selected.length > 0 && (
        <div className="selection">
          <span>{t('{count} selected', { count: selected.length })}</span>
          <Button onClick={() => void download(exportSelected(selected))}>{t('Export')}</Button>
          {canWrite && <Button onClick={() => setDialog('clone')}>{t('Clone …')}</Button>}
          {canWrite && (
            <Button danger onClick={() => setDialog('delete')}>
              {t('Delete')}
            </Button>
          )}
          <Button type="text" onClick={() => setSelected([])}>
            {t('Clear')}
          </Button>
        </div>
      )}
      {showsDeleted ? (
        <DeletedList filter={query} onPage={setFilter} />
      ) : (
        <DataTable<ConfigSummary>
          query={configs}
          paging={{ pageNo, pageSize }}
          onPage={setFilter}
          sorting={{ sort, descending }}
          onSort={setFilter}
          rowKey="id"
          empty={
            isFiltered
              ? t('No configuration fits. Search for less, or in another namespace.')
              : t('No configurations here yet. Create one, or import an export of another server.')
          }
          rowSelection={{
            selectedRowKeys: selected.map((one) => one.id),
            preserveSelectedRowKeys: true,
            onChange: (_, rows) => setSelected(rows),
          }}
          columns={[
            {
              title: t('Data ID'),
              key: 'DATA_ID',
              sorter: true,
              render: (_, one) => (
                <>
                  <span className="marked">
                    <Name text={one.dataId} to={configPath(one)} />
                    {one.grayCount > 0 && <Tag color="gold">{t('Gray')}</Tag>}
                  </span>
                  <span className="muted narrow-only">{plain(one.groupName)}</span>
                  {one.desc !== '' && <div className="muted">{plain(one.desc)}</div>}
                </>
              ),
            },
            {
              title: t('Group'),
              key: 'GROUP',
              sorter: true,
              className: 'minor',
              responsive: ['sm'],
              render: (_, one) => <Name text={one.groupName} />,
            },
            {
              title: t('Format'),
              responsive: ['sm'],
              render: (_, one) => <span className="format">{one.type.toUpperCase()}</span>,
            },
            {
              title: t('Application'),
              className: 'minor',
              responsive: ['md'],
              render: (_, one) => <Name text={one.appName} />,
            },
            {
              title: t('Changed'),
              key: 'CHANGED',
              sorter: true,
              responsive: ['md'],
              render: (_, one) => <Time at={one.modifyTime} />,
            },
            {
              key: 'actions',
              align: 'right',
              className: 'row-tasks',
              render: (_, one) =>
                canWrite && (
                  <>
                    <span className="wide-only">
                      <Link to={`${configPath(one)}&gray=true`}>{t('Gray release')}</Link>
                      <Link to={`${configPath(one)}&tab=history`}>{t('Rollback')}</Link>
                      <button type="button" onClick={() => act(one, 'clone')}>
                        {t('Clone')}
                      </button>
                    </span>
                    <Actions config={one} onChoose={act} />
                  </>
                ),
            },
          ]}
        />
      )}
      {dialog === 'delete' && <DeleteDialog configs={selected} onClose={close} />}
      {dialog === 'clone' && <CloneDialog configs={selected} onClose={close} />}
      {dialog === 'import' && <ImportDialog onClose={close} />}
    </>
  );
}

interface ActionsProps {
  config: ConfigSummary;
  onChoose: (config: ConfigSummary, action: Dialog) => void;
}

/** Menu of a row. It is made when it is first opened, because it costs more than the rest of its row. */
const Actions = memo(function Actions({ config, onChoose }: ActionsProps) {
  const { t } = useTranslation();
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState<boolean | null>(null);
  const trigger = (
    <button
      ref={button}
      type="button"
      className="row-menu"
      aria-label={t('More')}
      aria-haspopup="menu"
      onClick={isOpen === null ? () => setOpen(true) : undefined}
    >
      ⋯
    </button>
  );
  if (isOpen === null) return trigger;
  return (
    <Dropdown
      open={isOpen}
      onOpenChange={setOpen}
      trigger={['click']}
      autoFocus
      menu={{
        items: [
          { key: 'clone', label: t('Clone …') },
          { key: 'delete', label: t('Delete'), danger: true },
        ],
        onClick: ({ key, domEvent }) => {
          // Enter would also press the button of the dialog that gets the focus.
          domEvent.preventDefault();
          // The dialog gives the focus back to the button, because the menu is gone by then.
          button.current?.focus();
          onChoose(config, key as Dialog);
        },
      }}
    >
      {trigger}
    </Dropdown>
  );
});
