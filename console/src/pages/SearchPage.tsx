import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Alert, Button, Empty, Spin, Tag } from 'antd';
import { Link } from 'react-router';
import { searchText, type MatchingLine, type TextHit } from '../api/search';
import { useScope } from '../app/session';
import { Failure } from '../components/status/Failure';
import { Heading } from '../components/navigation/Heading';
import { Name } from '../components/Name';
import { NamespaceSelect } from '../components/forms/NamespaceSelect';
import { NamespaceTag } from '../components/NamespaceTag';
import { configPath } from '../components/navigation/paths';
import { SearchField } from '../components/forms/SearchField';
import { plain } from '../components/text';
import { useUrlState } from '../components/navigation/useUrlState';
import { useTranslation } from '../i18n';

/** `only` names a namespace. */
const INITIAL = { text: '', only: '', pageNo: 1 };

const PAGE_SIZE = 20;

export default function SearchPage() {
  const { t } = useTranslation();
  const { namespaces } = useScope();
  const [{ text, only, pageNo }, setFilter] = useUrlState(INITIAL);
  const query = { text, namespaceId: only || undefined, pageNo, pageSize: PAGE_SIZE };
  const isAsked = text.trim() !== '';
  const { data, error, refetch, isPlaceholderData } = useQuery({
    queryKey: ['configs', 'search', query],
    queryFn: ({ signal }) => searchText(query, signal),
    placeholderData: keepPreviousData,
    enabled: isAsked,
  });

  const empty = (description: string) => (
    <Empty className="empty" image={Empty.PRESENTED_IMAGE_SIMPLE} description={description} />
  );
  const results = () => {
    if (!isAsked)
      return empty(t('Type a text, or a key such as spring.datasource.url, which is also found where it is nested.'));
    if (error) return <Failure error={error} retry={() => void refetch()} />;
    if (!data) return <Spin className="page-spin" delay={250} />;
    return (
      <Spin spinning={isPlaceholderData} delay={250}>
        {data.encryptedCount > 0 && (
          <Alert
            type="info"
            showIcon
            className="gap-below"
            title={t(
              'The search has left out the contents of {count} secret or encrypted {count:configuration|configurations}.',
              { count: data.encryptedCount },
            )}
          />
        )}
        {data.pageItems.length === 0 &&
          empty(
            data.encryptedCount > 0
              ? t('No other configuration that you may read has this text.')
              : t('No configuration that you may read has this text.'),
          )}
        {data.pageItems.map((hit) => (
          <Hit key={configPath(hit) + (hit.gray ?? '')} hit={hit} />
        ))}
        {(pageNo > 1 || data.hasMore) && (
          <div className="actions">
            <Button disabled={pageNo === 1} onClick={() => setFilter({ pageNo: pageNo - 1 })}>
              {t('Previous page')}
            </Button>
            <Button disabled={!data.hasMore} onClick={() => setFilter({ pageNo: pageNo + 1 })}>
              {t('Next page')}
            </Button>
          </div>
        )}
      </Spin>
    );
  };

  return (
    <>
      <Heading
        title={t('Search in configurations')}
        note={t('Names and contents in all namespaces that you may read, in upper or lower case.')}
      />
      <div className="filters text-search">
        <SearchField
          main
          autoFocus
          value={text}
          label={t('Text or key')}
          onSearch={(next) => setFilter({ text: next })}
        />
        <NamespaceSelect
          allowClear
          className="medium"
          among={namespaces}
          placeholder={t('All namespaces')}
          aria-label={t('Only in the namespace')}
          value={only === '' ? null : only}
          onChange={(next: string | undefined) => setFilter({ only: next ?? '' })}
        />
      </div>
      {results()}
    </>
  );
}

function Hit({ hit }: { hit: TextHit }) {
  const { t } = useTranslation();
  const scope = useScope();
  const count = hit.lineCount - hit.lines.length;
  const pathTo = (line: number) => `${configPath(hit)}&${hit.gray === undefined ? `line=${line}` : 'tab=gray'}`;
  return (
    <section className="card">
      <header>
        <Name text={hit.dataId} to={configPath(hit)} />
        <span className="muted breaking">{plain(hit.groupName)}</span>
        <NamespaceTag scope={scope} id={hit.namespaceId} />
        {hit.gray !== undefined && <Tag color="gold">{t('Gray release')}</Tag>}
        {hit.lineCount === 0 && <span className="muted">{t('Found in the name')}</span>}
      </header>
      {hit.lineCount > 0 && (
        <div className="card-body">
          {hit.lines.map((line) => (
            <Link key={line.number} className="match" to={pathTo(line.number)}>
              <span className="muted">{line.number}</span>
              <Highlighted line={line} />
            </Link>
          ))}
          {count > 0 && <span className="muted">{t('and {count} more', { count })}</span>}
        </div>
      )}
    </section>
  );
}

function Highlighted({ line: { text, matchStart, matchLength } }: { line: MatchingLine }) {
  const part = (from: number, to?: number) => plain(text.slice(from, to).replaceAll('\t', '  '));
  return (
    <code>
      {part(0, matchStart)}
      <mark>{part(matchStart, matchStart + matchLength)}</mark>
      {part(matchStart + matchLength)}
    </code>
  );
}
