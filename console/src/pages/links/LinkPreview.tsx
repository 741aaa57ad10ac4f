import { Alert } from 'antd';
import type { Flow, Preview } from '../../api/links';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { NameList } from './NameList';
import { ProblemList } from './ProblemList';

/** Shows what a new link would copy. */
export function LinkPreview({ preview }: { preview: Preview }) {
  const { t } = useTranslation();
  return (
    <div className="link breaking">
      <Alert
        type="info"
        showIcon
        title={t('The other side is {server}. Nothing has been changed yet.', {
          server: plain(t.field(preview, 'server')),
        })}
      />
      <Copied title={t('The link would copy from the other side')} flow={preview.from} />
      <Copied title={t('The link would copy to the other side')} flow={preview.to} />
      <div className="gap-above">
        {t('Configurations that are already equal on both sides: {count}', {
          count: preview.equalConfigurations,
        })}
      </div>
      {preview.mayShareDatabase && (
        <div className="note">
          {t('Both sides may use one database. If they do, the link copies no configurations.')}
        </div>
      )}
      <ProblemList list={preview} />
    </div>
  );
}

function Copied({ title, flow }: { title: string; flow: Flow }) {
  const { t } = useTranslation();
  const { instances, services, configurations, namespaces } = flow;
  return (
    <section aria-label={title}>
      <div className="link-part">
        <b>{title}</b>
      </div>
      {t('{instances} {instances:instance|instances} of {count} {count:service|services}', {
        instances,
        count: services.count,
      })}
      <NameList list={services} />
      <div>{t('{count} {count:configuration|configurations}', { count: configurations.count })}</div>
      <NameList list={configurations} />
      {namespaces.count > 0 && <div>{t('{count} new {count:namespace|namespaces}', { count: namespaces.count })}</div>}
      <NameList list={namespaces} />
    </section>
  );
}
