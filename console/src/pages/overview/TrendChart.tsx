import { theme } from 'antd';
import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { useTranslation } from '../../i18n';
import { drawPlot, timeOfDay, type Series } from './plot';
import type { Point } from './timeline';

/** How many points each key moves the tooltip. */
const STEPS: Record<string, number> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  PageDown: -60,
  PageUp: 60,
  Home: -Infinity,
  End: Infinity,
};

interface Props {
  title: string;
  series: Series;
  points: Point[];
}

/** One graph. The mouse or the arrow keys select the minute that the tooltip describes. */
export function TrendChart({ title, series, points }: Props) {
  const { t, language } = useTranslation();
  const { token: colors } = theme.useToken();
  const element = useRef<HTMLDivElement>(null);
  const [selected, setSelected] = useState(Infinity);
  useEffect(() => {
    if (!element.current) return undefined;
    return drawPlot(element.current, { points, series, colors, language, onHover: setSelected });
  }, [points, series, colors, language]);

  const format = (value: number | undefined) =>
    value?.toLocaleString(language, { maximumFractionDigits: value < 10 ? 2 : 0 }) ?? '–';
  const index = Math.max(0, Math.min(selected, points.length - 1));
  const { at = 0, minute, isElection } = points[index] ?? {};
  const lines = [
    `${timeOfDay(at)} · ${format(minute?.[series])}`,
    series === 'pushes' &&
      minute?.missedPushes &&
      t('{count} per second not confirmed', { count: format(minute.missedPushes) }),
    minute?.publications && t('{count} configuration {count:change|changes}', { count: minute.publications }),
    isElection && t('Leader election'),
    t('Data of {count} {count:node|nodes}', { count: minute?.nodes ?? 0 }),
  ].filter((line) => typeof line === 'string');
  const onKeyDown = (event: KeyboardEvent) => {
    const step = STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    setSelected(index + step);
  };

  return (
    <figure className="card trend">
      <figcaption>
        {title} <b>{format(points.at(-1)?.minute?.[series])}</b>
      </figcaption>
      <div
        ref={element}
        role="slider"
        tabIndex={0}
        aria-label={title}
        aria-valuemax={points.length - 1}
        aria-valuenow={index}
        aria-valuetext={lines.join(', ')}
        onKeyDown={onKeyDown}
      />
      <div className="trend-tip" data-early={index < (points.length - 1) / 2} aria-hidden>
        {lines.join('\n')}
      </div>
    </figure>
  );
}
