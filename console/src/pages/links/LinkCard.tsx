import { Alert, Button, Descriptions, Tag } from 'antd';
import type { Link, LinkStatus } from '../../api/links';
import { span } from '../../components/time/time';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { Checklist } from './Checklist';
import { DIRECTIONS, isCurrent, STATES } from './labels';
import { ProblemList } from './ProblemList';

interface Props {
  link: Link;
  onEdit: () => void;
  onRemove: () => void;
}

/** Shows one link with its status. */
export function LinkCard({ link, onEdit, onRemove }: Props) {
  const { t } = useTranslation();
  const { text, color } = STATES[link.state];
  return (
    <section className="card link" aria-label={plain(link.name)}>
      <header>
        <b>{plain(link.name)}</b>
        <Tag color={color}>{t(text)}</Tag>
        <span className="actions">
          <Button size="small" onClick={onEdit}>
            {t('Edit')}
          </Button>
          <Button size="small" danger onClick={onRemove}>
            {t('Remove')}
          </Button>
        </span>
      </header>
      <div className="card-body breaking">
        {link.failure !== '' && (
          <Alert className="gap-below" type="error" showIcon title={plain(t.field(link, 'failure'))} />
        )}
        {link.state !== 'unknown' && <Unconfirmed stale={link.stale} />}
        <Facts link={link} />
        {link.state !== 'unknown' && <ProblemList list={link} link={link} />}
        {isCurrent(link) && (
          // A checklist belongs to one server and one selection.
          <Checklist key={JSON.stringify([link.to, link.namespaces, link.services])} link={link} />
        )}
      </div>
    </section>
  );
}

function Unconfirmed({ stale }: Pick<LinkStatus, 'stale'>) {
  const { t } = useTranslation();
  if (stale.instances === 0) return null;
  return (
    <Alert
      className="gap-below"
      type="warning"
      // An alert would make a screen reader announce the age after every poll.
      role="note"
      showIcon
      title={t('{count} copied {count:instance is|instances are} unconfirmed', {
        count: stale.instances,
      })}
      description={t(
        'The last confirmation from the other side was up to {age} ago. Without a new confirmation, the link removes the unconfirmed copies within {left}.',
        {
          age: span(stale.ageSeconds * 1000, t),
          left: span(stale.leftSeconds * 1000, t),
        },
      )}
    />
  );
}

function Facts({ link }: { link: Link }) {
  const { t } = useTranslation();
  const status = link.state === 'unknown' ? undefined : link;
  const fact = (label: string, main: string, ...notes: (string | false | undefined)[]) => ({
    key: label,
    label,
    children: (
      <div>
        {main}
        {notes.map(
          (note) =>
            note && (
              <div key={note} className="note">
                {note}
              </div>
            ),
        )}
      </div>
    ),
  });
  const items = [
    fact(
      t('Other side'),
      plain(status?.server ? t.field(status, 'server') : link.to.join(', ')),
      Boolean(status?.server) && link.to.length > 1 && plain(link.to.join(', ')),
      link.user && t('The link logs in as {user}.', { user: plain(link.user) }),
    ),
    fact(t('Runs on node'), plain(status?.node ?? '–')),
    fact(
      t('Instances'),
      t(DIRECTIONS[link.instances]),
      link.fallback && t('The copies are only a fallback.'),
      status &&
        t('{imported} copied from the other side, {exported} copied to the other side', {
          imported: status.importedInstances,
          exported: status.exportedInstances,
        }),
    ),
    fact(
      t('Configurations'),
      t(DIRECTIONS[link.configurations]),
      status?.sharesDatabase
        ? t('Both sides use one database, so the link copies no configurations.')
        : isCurrent(link) && t('{count} equal on both sides', { count: link.equalConfigurations }),
    ),
    fact(t('Namespaces'), plain(link.namespaces.join(', ')) || t('All')),
    fact(t('Services'), plain(link.services.join(', ')) || t('All')),
  ];
  return <Descriptions size="small" column={{ xs: 1, sm: 1, md: 1, lg: 2, xl: 2, xxl: 2 }} items={items} />;
}
