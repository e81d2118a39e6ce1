import type { Comparison, Outcome } from './compare'
import type { Verdict } from './judge'
import type { Sample, Scenario } from './scenario'
import { median, spread } from './statistics'

/** Formats the rates of a scenario's contestants as lines. */
export function comparisonLines({ scenario, outcomes }: Comparison): string[] {
  if (scenario.isTable === true) return [`${scenario.title}:`, '', ...metricTable(outcomes)]
  const rows = outcomes.map((outcome) => [outcome.contestant, ...rateColumns(outcome)])
  return [
    `${scenario.title} (${scenario.unit}):`,
    ...columns(rows).map((line) => `  ${line.trimEnd()}`),
  ]
}

function metricTable(outcomes: readonly Outcome[]): string[] {
  const measured = outcomes.filter(({ failure }) => failure === undefined)
  const names = new Set(measured.flatMap(({ samples }) => Object.keys(samples[0]!.metrics!)))
  const cell = ({ samples }: Outcome, name: string): string =>
    name in samples[0]!.metrics! ? grouped(medianOf(samples, name)) : ''
  const rows = [...names].map((name) => [name, ...measured.map((outcome) => cell(outcome, name))])
  const failures = outcomes.filter((outcome) => !measured.includes(outcome))
  return [
    ...tableLines(['', ...measured.map(({ contestant }) => contestant)], rows),
    ...failures.map((outcome) => [outcome.contestant, ...rateColumns(outcome)].join(' ')),
  ]
}

function medianOf(samples: readonly Sample[], metric: string): number {
  return median(samples.map(({ metrics }) => metrics![metric]!))
}

function rateColumns({ samples, failure }: Outcome): string[] {
  if (failure !== undefined) return ['not measured:', briefly(failure)]
  const rates = samples.map(({ rate }) => rate)
  const metrics = Object.keys(samples[0]!.metrics ?? {}).map(
    (name) => `${name} ${decimal(medianOf(samples, name))}`,
  )
  const deviation = rates.length > 1 ? `± ${Math.round(spread(rates) * 100)} %` : ''
  return [grouped(median(rates)), deviation, metrics.join(', ')]
}

/**
 * The first line says what failed, and the last one often why: it may be the output of a server. The
 * lines of a stack say neither.
 */
function briefly(failure: string): string {
  const lines = failure.split('\n').filter((line) => line.trim() !== '' && !/^ +at /.test(line))
  return lines.length === 1 ? lines[0]! : `${lines[0]} … ${lines.at(-1)}`
}

/** Formats the goals as a table. */
export function verdictLines(scenarios: readonly Scenario[], verdicts: readonly Verdict[]) {
  const title = (name: string) => scenarios.find((scenario) => scenario.name === name)!.title
  const rows = verdicts.map(({ scenario, goal, measured, atLeast, atMost, pass }) => [
    title(scenario),
    goal,
    measured === null ? 'not measured' : decimal(measured),
    atLeast !== undefined ? `≥ ${atLeast}` : `≤ ${atMost}`,
    pass === null ? '' : pass ? 'yes' : 'NO',
  ])
  return tableLines(['scenario', 'what', 'measured', 'target', 'reached'], rows)
}

/** Formats a Markdown table, which is readable on a terminal too. */
export function tableLines(head: string[], rows: readonly string[][]): string[] {
  const [headLine, ...lines] = columns([head, ...rows], ' | ').map((line) => `| ${line} |`)
  const rule = headLine!.replaceAll(/[^|]/g, '-')
  return [headLine!, rule, ...lines]
}

/** Pads the cells of each column to the same width. */
function columns(rows: readonly string[][], separator = '  '): string[] {
  const widths: number[] = []
  for (const row of rows) {
    row.forEach((cell, index) => (widths[index] = Math.max(widths[index] ?? 0, cell.length)))
  }
  const padded = (cell: string, index: number) =>
    /^[\d,.]+$/.test(cell) ? cell.padStart(widths[index]!) : cell.padEnd(widths[index]!)
  return rows.map((row) => row.map(padded).join(separator))
}

const grouped = (value: number) => Math.round(value).toLocaleString('en-US')
const decimal = (value: number) => (Math.abs(value) < 100 ? value.toFixed(2) : value.toFixed(0))
