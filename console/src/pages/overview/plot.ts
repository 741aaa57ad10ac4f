import type { GlobalToken } from 'antd';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import type { Point } from './timeline';

export type Series = 'instances' | 'connections' | 'requests' | 'pushes';

const HEIGHT = 150;
const SHORTEST_MILLIS = 10 * 60_000;
const WHOLE_STEPS = [1, 10, 100, 1e3, 1e4, 1e5, 1e6].flatMap((one) => [one, 2 * one, 5 * one]);

export const timeOfDay = (at: number): string => new Date(at).toTimeString().slice(0, 5);

/** Draws a dashed line for each election, and a short bar for each minute with publications. */
function drawMarks(plot: uPlot, points: Point[], colors: GlobalToken) {
  const { ctx, bbox } = plot;
  const unit = uPlot.pxRatio;
  ctx.save();
  for (const { at, minute, isElection } of points) {
    const x = plot.valToPos(at, 'x', true) - unit;
    ctx.fillStyle = colors.colorWarning;
    for (let y = 0; isElection && y < bbox.height; y += 8 * unit) {
      ctx.fillRect(x, bbox.top + y, 2 * unit, 4 * unit);
    }
    ctx.fillStyle = colors.purple;
    if (minute?.publications) ctx.fillRect(x, bbox.top - 9 * unit, 2 * unit, 8 * unit);
  }
  ctx.restore();
}

interface Graph {
  points: Point[];
  series: Series;
  colors: GlobalToken;
  language: string;
  onHover: (index: number) => void;
}

/** Draws a graph that follows the width of its element. Returns a function that removes it. */
export function drawPlot(element: HTMLElement, graph: Graph): () => void {
  const { points, series, colors, language, onHover } = graph;
  const size = () => ({ width: element.clientWidth, height: HEIGHT });
  const last = points.at(-1)?.at ?? 0;
  const numbers = new Intl.NumberFormat(language, {
    notation: 'compact',
    maximumSignificantDigits: 3,
  });
  const axis = {
    stroke: colors.colorTextSecondary,
    grid: { stroke: colors.colorBorderSecondary, width: 1 },
    ticks: { show: false },
  };
  const options: uPlot.Options = {
    ...size(),
    ms: 1,
    padding: [12, 18, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false }, sync: { key: 'trends' } },
    scales: {
      x: { range: [Math.min(points[0]?.at ?? last, last - SHORTEST_MILLIS), last] },
      y: { range: (_plot, _min, max) => [0, Math.max(1, max * 1.1)] },
    },
    axes: [
      { ...axis, size: 26, space: 60, values: (_, times) => times.map(timeOfDay) },
      {
        ...axis,
        size: 44,
        space: 24,
        incrs: WHOLE_STEPS,
        values: (_, values) => values.map((one) => numbers.format(one)),
      },
    ],
    series: [{}, { stroke: colors.colorPrimary, fill: `${colors.colorPrimary}22`, width: 1.5 }],
    hooks: {
      draw: [(plot) => drawMarks(plot, points, colors)],
      setCursor: [({ cursor }) => typeof cursor.idx === 'number' && onHover(cursor.idx)],
    },
  };
  const values = points.map((one) => one.minute?.[series] ?? null);
  const plot = new uPlot(options, [points.map((one) => one.at), values], element);
  const observer = new ResizeObserver(() => plot.setSize(size()));
  observer.observe(element);
  return () => {
    observer.disconnect();
    plot.destroy();
  };
}
