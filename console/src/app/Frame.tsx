import { LockOutlined, MenuOutlined, MoonOutlined, SearchOutlined, SunOutlined } from '@ant-design/icons';
import { useIsFetching, type Query } from '@tanstack/react-query';
import { Button, Drawer, Select, Spin, Tooltip } from 'antd';
import { lazy, Suspense, useEffect, useState } from 'react';
import { Navigate, NavLink, Route, Routes, useLocation } from 'react-router';
import { LanguageButton } from '../components/navigation/LanguageButton';
import { ProtectedTag } from '../components/NamespaceTag';
import { pathIn, rememberAddress } from '../components/navigation/paths';
import { QuickOpen } from '../components/navigation/QuickOpen';
import { plain } from '../components/text';
import { useTranslation, type Text } from '../i18n';
import OverviewPage from '../pages/OverviewPage';
import { useLook } from './appearance';
import { DraftBanner, StatusBanner } from './Banners';
import { ErrorBoundary } from './ErrorBoundary';
import { useFreshness } from './freshness';
import { useLiveUpdates, type Connection } from './live';
import { Logo } from './Logo';
import { Menu } from './Menu';
import { protectionOf, useScope, useSession } from './session';
import { useAi } from './useAi';
import { UserMenu } from './UserMenu';

// The overview is not lazy, because it is the first page and React delays a lazy page by 300 ms.
const ConfigsPage = lazy(() => import('../pages/ConfigsPage'));
const ConfigPage = lazy(() => import('../pages/ConfigPage'));
const RequestsPage = lazy(() => import('../pages/RequestsPage'));
const RequestPage = lazy(() => import('../pages/RequestPage'));
const ComparePage = lazy(() => import('../pages/ComparePage'));
const SearchPage = lazy(() => import('../pages/SearchPage'));
const ServicesPage = lazy(() => import('../pages/ServicesPage'));
const ServicePage = lazy(() => import('../pages/ServicePage'));
const AiPage = lazy(() => import('../pages/AiPage'));
const ClientsPage = lazy(() => import('../pages/ClientsPage'));
const ClusterPage = lazy(() => import('../pages/ClusterPage'));
const NamespacesPage = lazy(() => import('../pages/NamespacesPage'));
const WebhooksPage = lazy(() => import('../pages/WebhooksPage'));
const LinksPage = lazy(() => import('../pages/LinksPage'));
const RecoveryPage = lazy(() => import('../pages/RecoveryPage'));
const LocksPage = lazy(() => import('../pages/LocksPage'));
const EncryptionPage = lazy(() => import('../pages/EncryptionPage'));
const AccessPage = lazy(() => import('../pages/AccessPage'));

const isFirst = (query: Query) => query.state.status === 'pending';

const focusPage = () => document.querySelector('main')?.focus({ preventScroll: true });

/** Navigation around the pages. */
export function Frame() {
  const { t } = useTranslation();
  const connection = useLiveUpdates();
  const isOffline = useFreshness().offlineSince !== undefined;
  const scope = useScope();
  const { namespaceId } = scope;
  const protection = protectionOf(scope, namespaceId);
  const [isMenuOpen, setMenuOpen] = useState(false);
  const [isSearching, setSearching] = useState(false);
  const location = useLocation();
  const hasAi = useAi();
  const isLoading = useIsFetching({ predicate: isFirst }) > 0;

  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k') {
        event.preventDefault();
        setSearching(true);
      }
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);

  useEffect(() => rememberAddress(location.pathname, location.search), [location]);

  // The way to another page may have gone with the last one.
  useEffect(() => {
    if (document.activeElement === document.body) focusPage();
  }, [location.pathname]);

  const menu = <Menu onClick={() => setMenuOpen(false)} />;

  return (
    <div className="frame">
      <button className="skip" onClick={focusPage}>
        {t('Skip the menu')}
      </button>
      <header className="top" data-color={protection?.color}>
        <Button
          className="menu-button"
          type="text"
          icon={<MenuOutlined />}
          aria-label={t('Pages')}
          onClick={() => setMenuOpen(true)}
        />
        <NavLink to={pathIn('/overview', namespaceId)} className="brand" aria-label="Pharos">
          <Logo />
          <span>Pharos</span>
        </NavLink>
        <NamespaceChoice />
        {protection && (
          <span className="wide-only">
            <ProtectedTag color={protection.color}>{t('Protected namespace')}</ProtectedTag>
          </span>
        )}
        <div className="top-space" />
        <Button
          className="search-button"
          icon={<SearchOutlined />}
          onClick={() => setSearching(true)}
          aria-label={`${t('Find')} Ctrl K`}
          aria-keyshortcuts="Control+K"
        >
          <span className="wide-only">{`${t('Find')} `}</span>
          <kbd className="wide-only">Ctrl K</kbd>
        </Button>
        <ConnectionLight connection={connection} />
        <Preferences />
      </header>
      <aside className="side">{menu}</aside>
      <Drawer open={isMenuOpen} onClose={() => setMenuOpen(false)} placement="left" size={240} title="Pharos">
        {menu}
      </Drawer>
      <main className="main" tabIndex={-1} aria-busy={isLoading} data-stale={isOffline}>
        <StatusBanner />
        <DraftBanner />
        {/* Selections and dialogs of one namespace must not live on in another. */}
        <ErrorBoundary key={`${location.pathname} ${namespaceId}`}>
          <Suspense fallback={<Spin className="page-spin" delay={300} />}>
            <Routes>
              <Route path="/overview" element={<OverviewPage />} />
              <Route path="/configs" element={<ConfigsPage />} />
              <Route path="/configs/edit" element={<ConfigPage />} />
              <Route path="/requests" element={<RequestsPage />} />
              <Route path="/requests/detail" element={<RequestPage />} />
              <Route path="/recovery" element={<RecoveryPage />} />
              <Route path="/compare" element={<ComparePage />} />
              <Route path="/search" element={<SearchPage />} />
              <Route path="/services" element={<ServicesPage />} />
              <Route path="/services/detail" element={<ServicePage />} />
              {hasAi && <Route path="/ai" element={<AiPage />} />}
              <Route path="/clients" element={<ClientsPage />} />
              <Route path="/cluster" element={<ClusterPage />} />
              <Route path="/namespaces" element={<NamespacesPage />} />
              <Route path="/webhooks" element={<WebhooksPage />} />
              <Route path="/links" element={<LinksPage />} />
              <Route path="/locks" element={<LocksPage />} />
              <Route path="/encryption" element={<EncryptionPage />} />
              <Route path="/access" element={<AccessPage />} />
              <Route path="*" element={<Navigate key={location.key} to={pathIn('/overview', namespaceId)} replace />} />
            </Routes>
          </Suspense>
        </ErrorBoundary>
      </main>
      <QuickOpen open={isSearching} onClose={() => setSearching(false)} />
    </div>
  );
}

function NamespaceChoice() {
  const { t } = useTranslation();
  const scope = useScope();
  const { namespaceId, namespaces, choose } = scope;
  return (
    <Select
      className="namespace"
      value={namespaceId}
      onChange={choose}
      aria-label={t('Namespace')}
      popupMatchSelectWidth={false}
      showSearch={{ optionFilterProp: 'title' }}
      options={namespaces.map((one) => {
        const name = plain(one.namespaceShowName);
        const color = protectionOf(scope, one.namespace)?.color;
        return {
          value: one.namespace,
          title: name,
          label: color ? (
            <>
              <LockOutlined className="lock" data-color={color} aria-label={t('Protected namespace')} /> {name}
            </>
          ) : (
            name
          ),
        };
      })}
    />
  );
}

const CONNECTION_TEXTS: Record<Connection | 'stale', Text> = {
  stale: 'The data of this node may be out of date',
  connecting: 'Connecting …',
  live: 'Live: changes appear at once',
  lost: 'The connection is lost; what you see may be old. Trying again …',
};

function ConnectionLight({ connection }: { connection: Connection }) {
  const { t } = useTranslation();
  const { noLeaderSince, noDatabaseSince } = useFreshness();
  const isStale = connection === 'live' && (noLeaderSince ?? noDatabaseSince) !== undefined;
  const state = isStale ? 'stale' : connection;
  const label: Text = isStale ? 'Degraded' : connection === 'lost' ? 'Offline' : 'Live';
  return (
    <Tooltip title={t(CONNECTION_TEXTS[state])}>
      <span className={`light ${state}`} role="status" data-connection={connection}>
        <i />
        <span className="wide-only">{t(label)}</span>
      </span>
    </Tooltip>
  );
}

function Preferences() {
  const { t } = useTranslation();
  const { appearance, setAppearance } = useLook();
  const { username } = useSession();
  const dark = appearance === 'dark';
  return (
    <>
      <LanguageButton />
      <Button
        type="text"
        icon={dark ? <SunOutlined /> : <MoonOutlined />}
        onClick={() => setAppearance(dark ? 'light' : 'dark')}
        aria-label={dark ? t('Light colours') : t('Dark colours')}
      />
      {username !== '' && <UserMenu />}
    </>
  );
}
