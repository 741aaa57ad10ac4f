import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { listSubscribers } from '../../api/services';
import type { ServiceKey, Subscriber } from '../../api/types';
import { DataTable } from '../../components/DataTable';
import { Name } from '../../components/Name';
import { plain, withPort } from '../../components/text';
import { useTranslation } from '../../i18n';

/** No event tells that a client has subscribed. */
const POLL_MILLIS = 5_000;

/** Clients that are told when the instances of a service change. */
export function SubscribersTab({ place }: { place: ServiceKey }) {
  const { t } = useTranslation();
  const [paging, setPaging] = useState({ pageNo: 1, pageSize: 20 });
  const subscribers = useQuery({
    queryKey: ['services', 'subscribers', place, paging],
    queryFn: () => listSubscribers(place, paging.pageNo, paging.pageSize),
    placeholderData: keepPreviousData,
    refetchInterval: POLL_MILLIS,
  });
  return (
    <DataTable<Subscriber>
      query={subscribers}
      paging={paging}
      onPage={setPaging}
      rowKey={(one) => `${one.ip}:${one.port} ${one.agent ?? ''}`}
      empty={t('No client subscribes to this service now.')}
      columns={[
        { title: t('Application'), render: (_, one) => <Name text={one.appName ?? ''} /> },
        {
          title: t('Address'),
          render: (_, one) => <span className="address">{withPort(one)}</span>,
        },
        { title: t('Version'), responsive: ['sm'], render: (_, one) => plain(one.agent ?? '') },
      ]}
    />
  );
}
