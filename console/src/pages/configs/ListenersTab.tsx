import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Tag } from 'antd';
import { useState } from 'react';
import { listListeningClients } from '../../api/configs';
import type { ConfigDetail, ConfigKey, GrayRelease, ListeningClient } from '../../api/types';
import { DataTable } from '../../components/DataTable';
import { Name } from '../../components/Name';
import { ServicesAtAddress } from '../../components/status/ServicesAtAddress';
import { plain, withPort } from '../../components/text';
import { useTranslation } from '../../i18n';

/** No event tells that a client has fetched the content, or has begun to listen. */
const POLL_MILLIS = 5_000;

interface Props {
  place: ConfigKey;
  current: ConfigDetail | null;
  grays: GrayRelease[];
}

/** Clients that are told of changes, and which content each of them has. */
export function ListenersTab({ place, current, grays }: Props) {
  const { t } = useTranslation();
  const [paging, setPaging] = useState({ pageNo: 1, pageSize: 20 });
  const listeners = useQuery({
    queryKey: ['configs', 'listeners', place, paging],
    queryFn: () => listListeningClients(place, paging.pageNo, paging.pageSize),
    placeholderData: keepPreviousData,
    refetchInterval: POLL_MILLIS,
  });
  const stateOf = (md5: string) => {
    if (md5 === (current?.md5 ?? '')) return <Tag color="green">{t('Up to date')}</Tag>;
    if (grays.some((one) => one.md5 === md5)) {
      return <Tag color="gold">{t('That of a gray release')}</Tag>;
    }
    return <Tag color="orange">{md5 === '' ? t('None yet') : t('An older one')}</Tag>;
  };
  return (
    <DataTable<ListeningClient>
      query={listeners}
      paging={paging}
      onPage={setPaging}
      rowKey={(one) => `${one.ip}:${one.port} ${one.app} ${one.agent}`}
      empty={t('No client listens to this configuration now.')}
      columns={[
        {
          title: t('Application'),
          render: (_, one) => (
            <>
              <Name text={one.app || '–'} />
              <ServicesAtAddress registered={one.registered} />
            </>
          ),
        },
        {
          title: t('Address'),
          render: (_, one) => <span className="address">{withPort(one)}</span>,
        },
        { title: t('Version'), responsive: ['lg'], render: (_, one) => plain(one.agent) },
        { title: 'MD5', responsive: ['md'], render: (_, one) => <code>{plain(one.md5)}</code> },
        { title: t('Content'), render: (_, one) => stateOf(one.md5) },
      ]}
    />
  );
}
