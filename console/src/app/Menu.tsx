import {
  ApartmentOutlined,
  AppstoreOutlined,
  ClusterOutlined,
  DashboardOutlined,
  DiffOutlined,
  FileSearchOutlined,
  FileTextOutlined,
  KeyOutlined,
  LaptopOutlined,
  LinkOutlined,
  LockOutlined,
  NotificationOutlined,
  PullRequestOutlined,
  RobotOutlined,
  TeamOutlined,
} from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Fragment, type ReactNode } from 'react';
import { NavLink } from 'react-router';
import { version } from '../../package.json';
import { countPending } from '../api/review';
import { pathIn } from '../components/navigation/paths';
import { useTranslation, type Text } from '../i18n';
import { useScope, useSession } from './session';
import { useAi } from './useAi';

interface Page {
  path: string;
  text: Text;
  icon: ReactNode;
  forAdmins?: boolean;
}

const GROUPS: { title?: Text; pages: Page[] }[] = [
  {
    pages: [{ path: '/overview', text: 'Overview', icon: <DashboardOutlined /> }],
  },
  {
    title: 'Configuration centre',
    pages: [
      { path: '/configs', text: 'Configurations', icon: <FileTextOutlined /> },
      { path: '/requests', text: 'Change requests', icon: <PullRequestOutlined /> },
      { path: '/compare', text: 'Compare', icon: <DiffOutlined /> },
      { path: '/search', text: 'Search', icon: <FileSearchOutlined /> },
    ],
  },
  {
    title: 'Service registry',
    pages: [
      { path: '/services', text: 'Services', icon: <AppstoreOutlined /> },
      { path: '/ai', text: 'AI registry', icon: <RobotOutlined /> },
      { path: '/locks', text: 'Locks', icon: <LockOutlined />, forAdmins: true },
      { path: '/clients', text: 'Clients', icon: <LaptopOutlined />, forAdmins: true },
    ],
  },
  {
    title: 'Administration',
    pages: [
      { path: '/cluster', text: 'Cluster', icon: <ClusterOutlined /> },
      { path: '/namespaces', text: 'Namespaces', icon: <ApartmentOutlined /> },
      { path: '/access', text: 'Access', icon: <TeamOutlined />, forAdmins: true },
      { path: '/encryption', text: 'Encryption', icon: <KeyOutlined />, forAdmins: true },
      { path: '/webhooks', text: 'Webhooks', icon: <NotificationOutlined />, forAdmins: true },
      { path: '/links', text: 'Links', icon: <LinkOutlined />, forAdmins: true },
    ],
  },
];

/** The links to the pages that this user may open. */
export function Menu({ onClick }: { onClick: () => void }) {
  const { t } = useTranslation();
  const { isAdmin, username } = useSession();
  const { namespaceId } = useScope();
  const waiting = useQuery({ queryKey: ['requests', 'count'], queryFn: countPending }).data ?? 0;
  const hasAi = useAi();
  const isShown = (page: Page) =>
    (isAdmin || !page.forAdmins) && (username !== '' || page.path !== '/access') && (hasAi || page.path !== '/ai');
  return (
    <nav className="menu" aria-label={t('Pages')} onClick={onClick}>
      {GROUPS.map(({ title, pages }) => (
        <Fragment key={title ?? ''}>
          {title && <span className="menu-group">{t(title)}</span>}
          {pages.filter(isShown).map((page) => (
            <NavLink key={page.path} to={pathIn(page.path, namespaceId)} className="menu-item">
              {page.icon}
              <span>{t(page.text)}</span>
              {page.path === '/requests' && waiting > 0 && (
                <span className="count" title={t('{count} waiting', { count: waiting })}>
                  {waiting}
                </span>
              )}
            </NavLink>
          ))}
        </Fragment>
      ))}
      <span className="note release">{`Pharos ${version}`}</span>
    </nav>
  );
}
