import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Radio } from 'antd';
import { useMemo, useState } from 'react';
import { readTrends } from '../../api/overview';
import { useSession } from '../../app/session';
import { explain } from '../../components/status/Failure';
import { SilentNodes } from '../../components/status/SilentNodes';
import { useTranslation } from '../../i18n';
import { timeOfDay } from './plot';
import { timelineOf } from './timeline';
import { TrendChart } from './TrendChart';

const POLL_MILLIS = 30_000;
const DAY_MINUTES = 24 * 60;

/** The graphs of the whole cluster. */
export default function Trends() {
  const { t } = useTranslation();
  const { isAdmin } = useSession();
  const [minutes, setMinutes] = useState(DAY_MINUTES);
  const { data, error } = useQuery({
    queryKey: ['trends', minutes],
    queryFn: () => readTrends(minutes),
    placeholderData: keepPreviousData,
    refetchInterval: POLL_MILLIS,
  });
  const points = useMemo(() => timelineOf(data?.minutes ?? []), [data]);
  const mostNodes = Math.max(...points.map((one) => one.minute?.nodes ?? 0));
  const completeFrom = points.find((one) => one.minute?.nodes === mostNodes);
  return (
    <>
      <div className="trends-head">
        <h2>{t('Trends of the cluster')}</h2>
        <span className="trend-mark publication">{t('Configuration change')}</span>
        <span className="trend-mark election">{t('Leader election')}</span>
        <Radio.Group
          size="small"
          optionType="button"
          value={minutes}
          onChange={(event) => setMinutes(Number(event.target.value))}
          options={[
            { value: 60, label: t('Last hour') },
            { value: DAY_MINUTES, label: t('Last 24 hours') },
          ]}
        />
      </div>
      {error && <p className="problem">{explain(error, t)}</p>}
      <SilentNodes nodes={data?.silentNodes ?? []} />
      {completeFrom && completeFrom !== points[0] && (
        <p className="note">
          {t('A node started at {time}. Earlier values do not include its clients.', {
            time: timeOfDay(completeFrom.at),
          })}
        </p>
      )}
      {points[0] && <p className="note">{t('The graphs begin at {time}.', { time: timeOfDay(points[0].at) })}</p>}
      {points.length > 0 && (
        <div className="halves trend-charts">
          <TrendChart title={t('Requests per second')} series="requests" points={points} />
          <TrendChart title={t('Pushes per second')} series="pushes" points={points} />
          <TrendChart title={t('Open gRPC connections')} series="connections" points={points} />
          {isAdmin && <TrendChart title={t('Usable instances')} series="instances" points={points} />}
        </div>
      )}
    </>
  );
}
