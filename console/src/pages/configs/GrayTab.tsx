import { Alert, Button, Empty } from 'antd';
import { endGrayRelease, publish } from '../../api/configs';
import type { ConfigDetail, ConfigKey, GrayRelease } from '../../api/types';
import { useSession } from '../../app/session';
import { plain } from '../../components/text';
import { clock } from '../../components/time';
import { Time } from '../../components/Time';
import { useConfirm } from '../../components/useConfirm';
import { DiffView } from '../../editor/DiffView';
import { useTranslation } from '../../i18n';
import { GrayRule } from './GrayRule';

interface Props {
  place: ConfigKey;
  current: ConfigDetail | null;
}

/** Contents that only some clients receive. */
export function GrayTab({ place, current, grays }: Props & { grays: GrayRelease[] }) {
  const { t } = useTranslation();
  if (grays.length === 0) {
    return (
      <Empty
        className="empty"
        image={Empty.PRESENTED_IMAGE_SIMPLE}
        description={t(
          'All clients receive the same content. To try another one on a few, edit it and choose them when you publish.',
        )}
      />
    );
  }
  return grays.map((release) => (
    <Release key={release.name} place={place} current={current} release={release} />
  ));
}

function Release({ place, current, release }: Props & { release: GrayRelease }) {
  const { t } = useTranslation();
  const { canWrite } = useSession();
  const confirm = useConfirm();
  const isOvertaken =
    current && current.modifyTime > release.modifyTime && current.md5 !== release.md5;

  const differences = (
    <>
      {isOvertaken && (
        <Alert
          type="warning"
          showIcon
          className="overtaken"
          title={t(
            'The content of all others was published after this gray release, at {time}. Publishing this one to all undoes that change.',
            { time: clock(current.modifyTime) },
          )}
        />
      )}
      <DiffView
        before={current?.content ?? ''}
        after={release.content}
        format={current?.type ?? 'text'}
        captions={[t('All other clients'), t('This gray release')]}
      />
    </>
  );
  const toAll = () =>
    confirm({
      title: t('Publish this content to all clients?'),
      effect: (
        <>
          <p>{t('It replaces the content of all others, and this gray release ends.')}</p>
          {differences}
        </>
      ),
      width: 1000,
      button: 'Publish to all',
      done: 'Published',
      change: async () => {
        await publish(place, { content: release.content }, { replaces: current?.md5 ?? null });
        await endGrayRelease(place, release);
      },
    });
  const end = () =>
    confirm({
      title: t('End this gray release?'),
      effect: t('{rule} receives the content of all others again.', { rule: plain(release.rule) }),
      button: 'End it',
      done: 'Ended',
      change: () => endGrayRelease(place, release),
    });

  return (
    <section className="card">
      <header>
        <GrayRule release={release} />
        <span className="muted">
          <Time at={release.modifyTime} />
        </span>
        {canWrite && (
          <span className="actions">
            <Button onClick={end}>{t('End it')}</Button>
            <Button type="primary" onClick={toAll}>
              {t('Publish to all')}
            </Button>
          </span>
        )}
      </header>
      {differences}
    </section>
  );
}
