import type { JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import UPlot from 'uplot'
import { type ChartChoices, listenForDrags } from './chart-drag.js'
import { countText } from './quantity.js'
import { zone } from './time.js'

export interface ChartPoint {
  /** UNIX seconds. */
  readonly time: number
  readonly value: number
}

interface TimeChartProps extends ChartChoices {
  readonly points: readonly ChartPoint[]
  /** Draws a bar of this length from each point's time on. Default: a line through the points. */
  readonly barSeconds?: number
  /** What the chart shows, for those who do not see it. */
  readonly label: string
}

const heightPixels = 140

/** Values over time. */
export function TimeChart(props: TimeChartProps): JSX.Element {
  const { points, barSeconds, label } = props
  const container = useRef<HTMLDivElement>(null)
  const timeZone = zone.use()
  // The chart is made once for its points, but calls the newest functions.
  const newest = useRef(props)
  newest.current = props
  // A plain effect would run only after the next paint, and until then a click would hit the chart of the earlier
  // points.
  useLayoutEffect(() => {
    const parent = container.current!
    const chart = new UPlot(optionsOf(parent, timeZone, props), dataOf(props), parent)
    listenForDrags(chart, newest)
    const observer = new ResizeObserver(() => {
      chart.setSize({ width: parent.clientWidth, height: heightPixels })
    })
    observer.observe(parent)
    return () => {
      observer.disconnect()
      chart.destroy()
    }
  }, [points, barSeconds, timeZone])
  return <div class="chart" ref={container} role="img" aria-label={label} />
}

function dataOf({ points, barSeconds = 0 }: TimeChartProps): UPlot.AlignedData {
  // uPlot centres a bar, and takes its width from the two closest points. Periods without events may have no point.
  const all = barSeconds
    ? [...points, { time: points.at(-1)!.time + barSeconds, value: 0 }]
    : points
  return [all.map(({ time }) => time + barSeconds / 2), all.map(({ value }) => value)]
}

const [minute, hour, day, year] = [60, 3600, 86_400, 31_536_000]

/** Possible distances between the labels of the time. */
const stepsSeconds = [
  ...[1, 5, 15, 30].flatMap((count) => [count, count * minute]),
  ...[1, 3, 6, 12].map((count) => count * hour),
  ...[1, 2, 7, 14, 30, 91, 182].map((count) => count * day),
  ...[1, 2, 5, 10].map((count) => count * year),
].toSorted((one, other) => one - other)

const stepsOfCounts = Array.from({ length: 12 }, (_, power) =>
  [1, 2, 5].map((step) => step * 10 ** power),
).flat()

/**
 * For each distance: the label, and what the first label of a year, a month or a day says below. The columns are those
 * of uPlot: distance, label, additions for a new year, month, day, hour, minute and second, and 1 to append them.
 */
const timeLabels: UPlot.Axis.Values = [
  [year, '{YYYY}', null, null, null, null, null, null, 1],
  [28 * day, '{MMM}', '\n{YYYY}', null, null, null, null, null, 1],
  [day, '{D} {MMM}', '\n{YYYY}', null, null, null, null, null, 1],
  [minute, '{HH}:{mm}', '\n{D} {MMM} {YYYY}', null, '\n{D} {MMM}', null, null, null, 1],
  [1, '{HH}:{mm}:{ss}', '\n{D} {MMM} {YYYY}', null, '\n{D} {MMM}', null, null, null, 1],
]

function optionsOf(
  parent: HTMLElement,
  timeZone: string,
  { points, barSeconds = 0 }: TimeChartProps,
): UPlot.Options {
  const styles = getComputedStyle(parent)
  const colour = (name: string): string => styles.getPropertyValue(name)
  const axis = {
    stroke: colour('--quiet'),
    grid: { stroke: colour('--line'), width: 1 },
    ticks: { show: false },
  }
  const bars = UPlot.paths.bars!({ size: [0.8, 40] })
  return {
    width: parent.clientWidth,
    height: heightPixels,
    tzDate: (seconds) => UPlot.tzDate(new Date(seconds * 1000), timeZone),
    // The last label is centred on the edge.
    padding: [null, 32, null, null],
    legend: { show: false },
    cursor: { y: false, bind: { mousedown: () => null, dblclick: () => null } },
    scales: {
      x: { range: [points[0]!.time, points.at(-1)!.time + barSeconds] },
      y: { range: (_chart, _least, most) => [0, Math.max(most, 1) * 1.1] },
    },
    axes: [
      { ...axis, space: 70, incrs: stepsSeconds, values: timeLabels },
      {
        ...axis,
        size: 60,
        space: 20,
        incrs: stepsOfCounts,
        values: (_chart, values) => values.map(countText),
      },
    ],
    series: [
      {},
      {
        stroke: colour('--accent'),
        fill: colour(barSeconds > 0 ? '--accent' : '--accent-faint'),
        ...(barSeconds > 0 && { paths: bars, points: { show: false } }),
      },
    ],
  }
}
