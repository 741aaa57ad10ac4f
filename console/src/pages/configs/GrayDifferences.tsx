import { Alert } from 'antd';
import type { ConfigDetail, GrayRelease } from '../../api/types';
import type { Names } from '../../app/secrets';
import { Masked } from '../../components/Masked';
import { clock } from '../../components/time/time';
import { DiffView } from '../../editor/DiffView';
import { useTranslation } from '../../i18n';

/** Returns whether another content was published to all after the last step of a gray release. */
export const isOvertaken = (current: ConfigDetail | null, release: GrayRelease): boolean =>
  current !== null && current.modifyTime > release.modifyTime && current.md5 !== release.md5;

interface Props {
  names: Names;
  current: ConfigDetail | null;
  release: GrayRelease;
  undoes?: boolean;
}

/** Compares a gray release with the content of all others. */
export function GrayDifferences({ names, current, release, undoes = isOvertaken(current, release) }: Props) {
  const { t } = useTranslation();
  return (
    <>
      {undoes && current && (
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
      <Masked names={names}>
        <DiffView
          before={current?.content ?? ''}
          after={release.content}
          format={current?.type ?? 'text'}
          captions={[t('All other clients'), t('This gray release')]}
        />
      </Masked>
    </>
  );
}
