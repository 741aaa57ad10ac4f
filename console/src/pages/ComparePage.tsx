import { ArrowRightOutlined, SwapOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Empty, Segmented, Tag } from 'antd';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import { compareNamespaces, type Pair, type PairState } from '../api/compare';
import { resourceOf } from '../app/rights';
import { useScope, useSession } from '../app/session';
import { labelOf } from '../app/useAddressScope';
import { DataTable } from '../components/DataTable';
import { Heading } from '../components/navigation/Heading';
import { Name } from '../components/Name';
import { NamespaceSelect } from '../components/forms/NamespaceSelect';
import { comparePath, configPath } from '../components/navigation/paths';
import { SearchField } from '../components/forms/SearchField';
import { plain } from '../components/text';
import { useUrlState } from '../components/navigation/useUrlState';
import { useTranslation, type Text } from '../i18n';
import { PairDifferences } from './compare/PairDifferences';
import { TransferPairsDialog } from './compare/TransferPairsDialog';
import { FIELD_NAMES } from './configs/FieldChanges';
import { placeOf } from './requests/places';

const UNEQUAL = 'missing,different,extra';

const INITIAL = { target: '', dataId: '', groupName: '', state: UNEQUAL, pageNo: 1, pageSize: 20 };

const STATES: Record<PairState, { text: Text; color: string }> = {
  missing: { text: 'Missing in the target', color: 'green' },
  different: { text: 'Different', color: 'blue' },
  extra: { text: 'Only in the target', color: 'red' },
  same: { text: 'Equal', color: 'default' },
};

export default function ComparePage() {
  const { t } = useTranslation();
  const navigate = useNavigate();
  const { namespaceId, namespaces, choose } = useScope();
  const [{ target: named }, setFilter] = useUrlState(INITIAL);
  const others = namespaces.filter((one) => one.namespace !== namespaceId);
  const target = others.find((one) => one.namespace === named)?.namespace;
  return (
    <>
      <Heading
        title={t('Compare namespaces')}
        note={t('See what the target lacks or has differently, and promote what you choose.')}
      />
      <div className="filters">
        <div className="labelled">
          <label htmlFor="source">{t('Source')}</label>
          <NamespaceSelect id="source" className="medium" among={namespaces} value={namespaceId} onChange={choose} />
        </div>
        <ArrowRightOutlined aria-hidden />
        <div className="labelled">
          <label htmlFor="target">{t('Target')}</label>
          <NamespaceSelect
            id="target"
            className="medium"
            among={others}
            placeholder={t('Choose a namespace')}
            value={target ?? null}
            onChange={(next) => setFilter({ target: next })}
          />
        </div>
        {target !== undefined && (
          <Button icon={<SwapOutlined aria-hidden />} onClick={() => void navigate(comparePath(target, namespaceId))}>
            {t('Swap')}
          </Button>
        )}
      </div>
      {target === undefined ? (
        <Empty
          className="empty"
          image={Empty.PRESENTED_IMAGE_SIMPLE}
          description={
            others.length === 0
              ? t('There is no other namespace yet. Create one first.')
              : t('Choose the namespace to compare with.')
          }
        />
      ) : (
        <Comparison key={target} source={namespaceId} target={target} />
      )}
    </>
  );
}

function Comparison({ source, target }: { source: string; target: string }) {
  const { t } = useTranslation();
  const { namespaces } = useScope();
  const { mayWrite, mayWriteIn } = useSession();
  const [{ dataId, groupName, state, pageNo, pageSize }, setFilter] = useUrlState(INITIAL);
  const [selected, setSelected] = useState<Pair[]>([]);
  const [expanded, setExpanded] = useState<string[]>([]);
  const [promoted, setPromoted] = useState<Pair[] | null>(null);
  const query = {
    namespaceId: source,
    targetNamespaceId: target,
    dataId,
    groupName,
    state,
    pageNo,
    pageSize,
  };
  const pairs = useQuery({
    queryKey: ['configs', 'compare', query],
    queryFn: () => compareNamespaces(query),
    placeholderData: (before) => before,
  });
  const { counts, withGrays = [] } = pairs.data ?? {};
  const counted = (text: Text, count: number | undefined) => `${t(text)} ${count ?? ''}`;
  const toggle = (place: string) =>
    setExpanded(expanded.includes(place) ? expanded.filter((one) => one !== place) : [...expanded, place]);
  // The versions that the page shows now are promoted.
  const shown = (pair: Pair) => pairs.data?.pageItems.find((one) => placeOf(one) === placeOf(pair)) ?? pair;

  return (
    <>
      <div className="filters">
        <SearchField main value={dataId} label={t('Data ID')} onSearch={(next) => setFilter({ dataId: next })} />
        <SearchField value={groupName} label={t('Group')} onSearch={(next) => setFilter({ groupName: next })} />
        <Segmented
          className="wrapping"
          aria-label={t('Show')}
          value={state}
          onChange={(next) => setFilter({ state: next })}
          options={[
            {
              value: UNEQUAL,
              label: counted('All differences', counts && counts.missing + counts.different + counts.extra),
            },
            ...(Object.keys(STATES) as PairState[]).map((value) => ({
              value,
              label: counted(STATES[value].text, counts?.[value]),
            })),
          ]}
        />
      </div>
      {withGrays.length > 0 && (
        <Alert
          type="warning"
          showIcon
          className="gap-below breaking"
          title={t('Gray releases are not compared. These configurations have a gray release: {names}', {
            names: plain(withGrays.map(placeOf).join(', ')),
          })}
        />
      )}
      {mayWriteIn(target) && (
        <div className="selection">
          <span>{t('{count} selected', { count: selected.length })}</span>
          <Button type="primary" disabled={selected.length === 0} onClick={() => setPromoted(selected.map(shown))}>
            {t('Promote to {name} …', { name: labelOf(namespaces, target) })}
          </Button>
          {selected.length > 0 && (
            <Button type="text" onClick={() => setSelected([])}>
              {t('Clear')}
            </Button>
          )}
        </div>
      )}
      <DataTable<Pair>
        query={pairs}
        paging={{ pageNo, pageSize }}
        onPage={setFilter}
        rowKey={placeOf}
        tableLayout="fixed"
        className="comparison"
        empty={
          state === UNEQUAL && dataId + groupName === ''
            ? withGrays.length > 0
              ? t('Apart from gray releases, the two namespaces have the same configurations.')
              : t('The two namespaces have the same configurations.')
            : t('No configuration fits.')
        }
        {...(mayWriteIn(target) && {
          rowSelection: {
            columnWidth: 40,
            selectedRowKeys: selected.map(placeOf),
            preserveSelectedRowKeys: true,
            onChange: (_, rows) => setSelected(rows),
            getCheckboxProps: (one) => ({
              disabled:
                one.state === 'same' ||
                !mayWrite(resourceOf('config', { ...one, namespaceId: target, name: one.dataId })),
            }),
          },
        })}
        expandable={{
          showExpandColumn: false,
          expandedRowKeys: expanded,
          expandedRowRender: (one, _index, _indent, isOpen) =>
            isOpen && <PairDifferences source={source} target={target} pair={one} />,
        }}
        columns={[
          {
            title: t('Data ID'),
            render: (_, one) => (
              <Name text={one.dataId} to={configPath({ ...one, namespaceId: one.source ? source : target })} />
            ),
          },
          {
            title: t('Group'),
            className: 'minor',
            responsive: ['md'],
            render: (_, one) => <Name text={one.groupName} />,
          },
          {
            title: t('Difference'),
            render: (_, one) => (
              <>
                <Tag color={STATES[one.state].color}>{t(STATES[one.state].text)}</Tag>{' '}
                <span className="muted wide-only">
                  {one.differences.map((field) => t(FIELD_NAMES[field])).join(', ')}
                </span>
              </>
            ),
          },
          {
            key: 'open',
            align: 'right',
            width: 100,
            render: (_, one) => (
              <Button
                type="link"
                size="small"
                aria-expanded={expanded.includes(placeOf(one))}
                onClick={() => toggle(placeOf(one))}
              >
                {expanded.includes(placeOf(one)) ? t('Hide') : t('Compare')}
              </Button>
            ),
          },
        ]}
      />
      {promoted && (
        <TransferPairsDialog source={source} target={target} pairs={promoted} onClose={() => setPromoted(null)} />
      )}
    </>
  );
}
