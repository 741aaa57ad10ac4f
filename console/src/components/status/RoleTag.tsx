import { Tag } from 'antd';
import type { ClusterNode, Role } from '../../api/types';
import { useFreshness } from '../../app/freshness';
import { useTranslation } from '../../i18n';

const COLOURS: Record<Role, string> = {
  LEADER: 'cyan',
  FOLLOWER: 'default',
  CANDIDATE: 'orange',
  LEARNER: 'default',
  NONE: 'default',
  UNKNOWN: 'default',
};

export function RoleTag({ node }: { node: ClusterNode }) {
  const { t } = useTranslation();
  const isOffline = useFreshness().offlineSince !== undefined;
  if (isOffline && !node.self) return <Tag>{t('Unknown')}</Tag>;
  if (isOffline || !node.reachable) return <Tag color="red">{t('Unreachable')}</Tag>;
  const names = {
    LEADER: t('Leader'),
    FOLLOWER: t('Follower'),
    CANDIDATE: t('Candidate'),
    LEARNER: t('Catches up'),
    NONE: t('Waits to join'),
    UNKNOWN: t('Unknown'),
  };
  return (
    <Tag color={COLOURS[node.role]} data-role={node.role}>
      {names[node.role]}
    </Tag>
  );
}
