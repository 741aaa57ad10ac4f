import { useQuery } from '@tanstack/react-query';
import { Button, Spin, Tabs, Tag } from 'antd';
import { useMemo, useState } from 'react';
import { readStored } from '../api/configs';
import type { ConfigKey } from '../api/types';
import { NO_DIGEST } from '../api/versions';
import { resourceOf } from '../app/rights';
import { RightsFor } from '../app/RightsFor';
import { useScope, useSession } from '../app/session';
import { Delivery } from '../components/status/Delivery';
import { Failure } from '../components/status/Failure';
import { Heading } from '../components/navigation/Heading';
import { InNamespace } from '../components/NamespaceTag';
import { plain } from '../components/text';
import { Time } from '../components/time/Time';
import { useUrlState } from '../components/navigation/useUrlState';
import { useTranslation } from '../i18n';
import { ContentTab } from './configs/ContentTab';
import { GrayTab } from './configs/GrayTab';
import { HistoryTab } from './configs/HistoryTab';
import { ListenersTab } from './configs/ListenersTab';
import { RemoveDialog } from './configs/RemoveDialog';
import { useFollow } from './configs/useFollow';

const INITIAL = { groupName: '', dataId: '', tab: 'content' };

export default function ConfigPage() {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const [{ groupName, dataId }] = useUrlState(INITIAL);
  const place = useMemo(
    () => ({ namespaceId, groupName: dataId && (groupName || 'DEFAULT_GROUP'), dataId }),
    [namespaceId, groupName, dataId],
  );
  if (dataId === '') {
    return (
      <>
        <Heading title={<InNamespace>{t('New configuration')}</InNamespace>} back="/configs" />
        <ContentTab place={place} current={null} grays={[]} digest={NO_DIGEST} onShowGrays={() => undefined} />
      </>
    );
  }
  return (
    <RightsFor resource={resourceOf('config', { ...place, name: dataId })}>
      <StoredConfig key={JSON.stringify(place)} place={place} />
    </RightsFor>
  );
}

function StoredConfig({ place }: { place: ConfigKey }) {
  const { t } = useTranslation();
  const { canWrite } = useSession();
  const [isFollowing] = useFollow();
  const [isRemoving, setRemoving] = useState(false);
  const [state, setState] = useUrlState(INITIAL);
  const config = useQuery({
    queryKey: ['configs', 'one', place],
    queryFn: () => readStored(place),
  });
  const title = <InNamespace>{plain(place.dataId)}</InNamespace>;

  // Loaded data stays while the node is away.
  if (!config.data) {
    if (!config.isError) return <Spin className="page-spin" delay={250} />;
    return (
      <>
        <Heading title={title} back="/configs" />
        <Failure error={config.error} retry={() => void config.refetch()} />
      </>
    );
  }
  const { current, grays } = config.data;
  const parts = { place, ...config.data };
  const showsDelivery = isFollowing || state.tab === 'listeners' || (state.tab === 'gray' && grays.length > 0);
  // After a publication for all clients, listeners on a gray release count as held back.
  const countsGray = grays.length > 0 && (state.tab === 'gray' || !isFollowing);

  return (
    <>
      <Heading
        title={title}
        back="/configs"
        note={
          <>
            <Tag>{plain(place.groupName)}</Tag>
            {current ? (
              <>
                {t('Changed')} <Time at={current.modifyTime} />
                {current.modifyUser !== '' && <> · {plain(t.user(current.modifyUser))}</>}
              </>
            ) : (
              t('There is no such configuration now. If it was deleted, its history can restore it.')
            )}
          </>
        }
      >
        {canWrite && current && (
          <Button danger onClick={() => setRemoving(true)}>
            {t('Delete')}
          </Button>
        )}
      </Heading>
      <Tabs
        activeKey={state.tab}
        onChange={(tab) => setState({ tab })}
        destroyOnHidden={false}
        className={showsDelivery ? 'followed' : ''}
        renderTabBar={(props, TabBar) => (
          <>
            <TabBar {...props} />
            {showsDelivery && <Delivery subject={place} isGray={countsGray} />}
          </>
        )}
        items={[
          {
            key: 'content',
            label: t('Content'),
            children: <ContentTab {...parts} onShowGrays={() => setState({ tab: 'gray' })} />,
          },
          {
            key: 'gray',
            label: (
              <>
                {t('Gray releases')} {grays.length > 0 && <Tag color="gold">{grays.length}</Tag>}
              </>
            ),
            children: <GrayTab {...parts} />,
          },
          {
            key: 'history',
            label: t('History'),
            children: <HistoryTab {...parts} />,
          },
          {
            key: 'listeners',
            label: t('Listeners'),
            children: <ListenersTab {...parts} />,
          },
        ]}
      />
      {isRemoving && <RemoveDialog place={place} stored={config.data} onClose={() => setRemoving(false)} />}
    </>
  );
}
