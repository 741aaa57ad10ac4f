import { Tag } from 'antd';
import { Link } from 'react-router';
import type { ChangeRequest, RequestEvent } from '../../api/review';
import { requestPath } from '../../components/navigation/paths';
import { plain } from '../../components/text';
import { Time } from '../../components/time/Time';
import { useTranslation, type Text } from '../../i18n';
import { GrayRule } from '../configs/GrayRule';
import { placeOf, splitPlace } from './places';
import { plainLines } from './texts';

const DEEDS: Record<RequestEvent['kind'], Text> = {
  CREATED: 'made the request',
  REVISED: 'edited it',
  COMMENTED: 'commented',
  APPROVED: 'approved it',
  REJECTED: 'rejected it',
  WITHDRAWN: 'withdrew it',
  RELEASED: 'released it to some clients',
  PUBLISHED: 'published it',
  NOT_PUBLISHED: 'could not publish it',
  ROLLED_BACK: 'rolled it back',
};

interface Props {
  request: ChangeRequest;
  /** Place of the configuration whose comments are shown; absent for all events. */
  only?: string;
}

/** Events of a request, oldest first. */
export function Timeline({ request, only }: Props) {
  const { t } = useTranslation();
  const { namespaceId, events, changes } = request;
  const known = new Set(changes.map(placeOf));
  const lastRevised = events.findLastIndex((one) => one.kind === 'REVISED');

  const detailOf = (event: RequestEvent) => {
    const { kind, text } = event;
    if (kind === 'RELEASED') return <GrayRule release={{ kind: 'address', rule: text }} />;
    if (kind !== 'ROLLED_BACK') return plainLines(t.field(event, 'text'));
    return <Link to={requestPath({ namespaceId, id: Number(text) })}>{`${t('Change request')} #${text}`}</Link>;
  };
  const items = events.flatMap((event, index) => {
    const [place, line] = splitPlace(event.place, known);
    if (only !== undefined && place !== only) return [];
    return (
      <li key={index} data-kind={event.kind}>
        <div className="deed">
          <b title={plain(event.ip)}>{plain(t.user(event.user) || event.ip)}</b>
          {t(DEEDS[event.kind])}
          {only === undefined && place !== '' && <code>{plain(place)}</code>}
          {line !== undefined && (
            <Tag>
              {index < lastRevised ? t('Line {line} of an earlier revision', { line }) : t('Line {line}', { line })}
            </Tag>
          )}
          <span className="muted">
            <Time at={event.at} />
          </span>
        </div>
        {event.text !== '' && <div className="lines">{detailOf(event)}</div>}
      </li>
    );
  });
  return items.length > 0 && <ol className="timeline">{items}</ol>;
}
