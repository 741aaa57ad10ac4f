import { PlusOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Button, Tag } from 'antd';
import { useState } from 'react';
import { unlessChanged } from '../api/versions';
import { listWebhooks, removeWebhook, webhookSubject, type Webhook } from '../api/webhooks';
import { useScope, useSession } from '../app/session';
import { DataTable } from '../components/DataTable';
import { Denied } from '../components/status/Failure';
import { Heading } from '../components/navigation/Heading';
import { NamespaceTag } from '../components/NamespaceTag';
import { plain } from '../components/text';
import { useConfirm } from '../components/actions/useConfirm';
import { useTranslation } from '../i18n';
import { DeliveryState } from './webhooks/DeliveryState';
import { EVENTS, FORMATS } from './webhooks/labels';
import { TestButton } from './webhooks/TestButton';
import { WebhookDialog } from './webhooks/WebhookDialog';

const POLL_MILLIS = 3_000;

export default function WebhooksPage() {
  const { t } = useTranslation();
  const { isAdmin } = useSession();
  const [edited, setEdited] = useState<Webhook | 'new' | null>(null);
  if (!isAdmin) {
    return (
      <>
        <Heading title={t('Webhooks')} />
        <Denied />
      </>
    );
  }
  return (
    <>
      <Heading title={t('Webhooks')} note={t('Tell a chat or a program what has happened. Contents are never sent.')}>
        <Button type="primary" icon={<PlusOutlined aria-hidden />} onClick={() => setEdited('new')}>
          {t('New webhook')}
        </Button>
      </Heading>
      <WebhookList onEdit={setEdited} />
      <p className="note">
        {t('Receivers must be in pharos.webhooks.allowed-networks, which by default excludes loopback addresses.')}
      </p>
      {edited !== null && <WebhookDialog old={edited === 'new' ? null : edited} onClose={() => setEdited(null)} />}
    </>
  );
}

function WebhookList({ onEdit }: { onEdit: (webhook: Webhook) => void }) {
  const { t } = useTranslation();
  const scope = useScope();
  const confirm = useConfirm('server');
  const webhooks = useQuery({
    queryKey: ['webhooks'],
    queryFn: listWebhooks,
    refetchInterval: POLL_MILLIS,
  });
  const remove = (webhook: Webhook) =>
    confirm({
      title: t('Delete {name}?', { name: plain(webhook.name) }),
      effect: t('Events that wait for it are dropped. Its URL and secret cannot be restored.'),
      button: 'Delete',
      done: 'Deleted',
      change: () => unlessChanged(webhookSubject(webhook.name), webhook, removeWebhook),
    });
  return (
    <DataTable<Webhook>
      className="webhooks"
      query={webhooks}
      rowKey="name"
      empty={t('There is no webhook yet.')}
      columns={[
        {
          title: t('Receiver'),
          width: '20%',
          className: 'breaking',
          render: (_, one) => (
            <>
              <b>{plain(one.name)}</b>
              <div className="note">{plain(one.origin)}</div>
            </>
          ),
        },
        {
          title: t('Format'),
          responsive: ['md'],
          className: 'one-line',
          render: (_, one) => (
            <>
              {t(FORMATS[one.format])}
              {one.signed && <div className="note">{t('signed')}</div>}
            </>
          ),
        },
        {
          title: t('Events'),
          responsive: ['lg'],
          width: '18%',
          render: (_, one) => (
            <span className="tags">
              {one.events.map((kind) => (
                <Tag key={kind}>{t(EVENTS[kind].name)}</Tag>
              ))}
            </span>
          ),
        },
        {
          title: t('Namespaces'),
          responsive: ['lg'],
          render: (_, one) => (
            <span className="tags">
              {one.namespaces.length === 0 && t('All')}
              {one.namespaces.map((id) => (
                <NamespaceTag key={id} scope={scope} id={id} />
              ))}
            </span>
          ),
        },
        {
          title: t('Status'),
          className: 'breaking',
          width: '22%',
          render: (_, one) => <DeliveryState webhook={one} />,
        },
        {
          key: 'actions',
          align: 'right',
          className: 'one-line',
          render: (_, one) => (
            <>
              <TestButton name={one.name} />
              <Button type="link" size="small" onClick={() => onEdit(one)}>
                {t('Edit')}
              </Button>
              <Button type="link" size="small" danger onClick={() => remove(one)}>
                {t('Delete')}
              </Button>
            </>
          ),
        },
      ]}
    />
  );
}
