import { PlusOutlined } from '@ant-design/icons';
import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Empty, Spin } from 'antd';
import { useState } from 'react';
import { listLinks, removeLink, type Link } from '../api/links';
import { unlessChanged } from '../api/versions';
import { useSession } from '../app/session';
import { Denied, Failure } from '../components/status/Failure';
import { Heading } from '../components/navigation/Heading';
import { plain } from '../components/text';
import { useConfirm } from '../components/actions/useConfirm';
import { useTranslation } from '../i18n';
import { isCurrent } from './links/labels';
import { LinkCard } from './links/LinkCard';
import { LinkDialog } from './links/LinkDialog';
import { linkSubject } from './links/values';

const POLL_MILLIS = 3_000;

export default function LinksPage() {
  const { t } = useTranslation();
  const { isAdmin } = useSession();
  const [edited, setEdited] = useState<Link | 'new' | null>(null);
  if (!isAdmin) {
    return (
      <>
        <Heading title={t('Links')} />
        <Denied />
      </>
    );
  }
  return (
    <>
      <Heading
        title={t('Links')}
        note={t('A link copies instances and configurations between this cluster and a Nacos or another Pharos.')}
      >
        <Button type="primary" icon={<PlusOutlined aria-hidden />} onClick={() => setEdited('new')}>
          {t('New link')}
        </Button>
      </Heading>
      <LinkList onEdit={setEdited} />
      {edited !== null && <LinkDialog old={edited === 'new' ? null : edited} onClose={() => setEdited(null)} />}
    </>
  );
}

function LinkList({ onEdit }: { onEdit: (link: Link) => void }) {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  const [unclean, setUnclean] = useState<Link[]>([]);
  const links = useQuery({ queryKey: ['links'], queryFn: listLinks, refetchInterval: POLL_MILLIS });
  const remove = (link: Link) =>
    confirm({
      title: t('Remove the link {name}?', { name: plain(link.name) }),
      effect: <RemovalEffect link={link} />,
      button: 'Remove',
      done: 'The link was removed',
      change: async () => {
        const { clean } = await unlessChanged(linkSubject(link.name), link, removeLink);
        if (!clean) setUnclean((earlier) => [...earlier, link]);
      },
    });
  if (links.isPending) return <Spin className="page-spin" delay={250} />;
  if (!links.data) return <Failure error={links.error} retry={() => void links.refetch()} />;
  return (
    <>
      {unclean.map(({ name, to, site }, index) => (
        <Alert
          key={index}
          className="gap-below breaking"
          type="warning"
          showIcon
          closable={{ 'aria-label': t('Close') }}
          title={t('The link {name} was removed, but copies may remain on the other side', {
            name: plain(name),
          })}
          description={t(
            'Ephemeral copies expire by themselves. On {address}, delete the persistent instances that have the metadata sourceClusterId={site}.',
            { address: plain(to.join(', ')), site: plain(site) },
          )}
        />
      ))}
      {links.data.length === 0 && (
        <Empty className="empty" image={Empty.PRESENTED_IMAGE_SIMPLE} description={t('There is no link yet.')} />
      )}
      {links.data.map((link) => (
        <LinkCard key={link.name} link={link} onEdit={() => onEdit(link)} onRemove={() => remove(link)} />
      ))}
    </>
  );
}

function RemovalEffect({ link }: { link: Link }) {
  const { t } = useTranslation();
  const count = link.state === 'unknown' ? 0 : link.servicesThere.count;
  return (
    <>
      {count > 0 && (
        <p className="problem">
          {t('{count} {count:service still has|services still have} instances on the other side.', { count })}{' '}
          {link.state !== 'unknown' &&
            link.importedInstances > 0 &&
            t('The clients of this cluster will no longer find these instances.')}
        </p>
      )}
      {count === 0 && isCurrent(link) && <p>{t('No service has instances on the other side.')}</p>}
      {link.state !== 'unknown' && link.exportedInstances > 0 && (
        <p>{t('The clients of the other side will no longer find the instances of this cluster.')}</p>
      )}
      {!isCurrent(link) && (
        <p className="problem">
          {t('The link has no current data, so the other side may have instances that the link does not know.')}
        </p>
      )}
      <p>{t('The link removes its copies of instances from both sides. Copied configurations stay.')}</p>
    </>
  );
}
