/** What the next release breaks on purpose. The checks of this folder allow these changes, and no others. */

export interface UpgradeStep {
  /** The heading of the step in CHANGELOG.md. */
  readonly title: string
  /** The names, members, flags and parameters that are gone. The step must name each of them. */
  readonly removes?: readonly string[]
  /** What the step changes in the examples of the last release. */
  readonly edits?: readonly Edit[]
}

export interface Edit {
  /** The path below `examples`. */
  readonly file: string
  readonly from: string
  readonly to: string
}

export const upgradeSteps: readonly UpgradeStep[] = [
  { title: 'Declare `output` beside a transform that changes its own result' },
  {
    title: 'Close a worker before you start it with other topics',
    // This test provokes a warning that now needs two programs, so its second worker stands for another one.
    edits: [
      {
        file: 'snippets/advice/consumers.test.ts',
        from: "drain(log.consumer(['a', 'b'], 'w', heir))\n  if (!follows) await expect.poll",
        to: `drain(log.consumer(['a', 'b'], 'w', { ...heir, ...{ [Symbol.for('goethe.anyMatch')]: true } }))
  if (!follows) await expect.poll`,
      },
    ],
  },
  {
    title: 'Use a manual clock to give events old ids',
    edits: ['expire-topics', 'expire-topics-job'].flatMap((name) => {
      const file = `snippets/${name}.mjs`
      return [
        {
          file,
          from: 'const log = await EventLog.open(new MemoryLevel())',
          to: `import { manualClock } from 'goethe/testing'
const clock = manualClock()
const log = await EventLog.open(new MemoryLevel(), { clock })`,
        },
        { file, from: ", { time: '2019-05' })", to: ')\nclock.advance(31 * 24 * 3_600_000)' },
      ]
    }),
  },
]

/** The examples of the last release run with today's libraries. These edits follow changes of those, which users need not install. */
export const libraryEdits: readonly Edit[] = [
  { from: '  BasicTracerProvider,', to: '  TracerProvider as BasicTracerProvider,' },
  { from: '/sdk-trace-base', to: '/sdk-trace' },
  { from: 'SimpleSpanProcessor(exporter)', to: 'SimpleSpanProcessor({ exporter })' },
].map((edit) => ({ file: 'snippets/tracing.mjs', ...edit }))

/** Leaves out the lines of `broken` whose missing name an upgrade step removes. */
export function withoutSteps(
  lines: readonly string[],
  steps: readonly UpgradeStep[] = upgradeSteps,
): string[] {
  const wordsOf = (text: string): string => ` ${text.replaceAll('.', ' ')} `
  const removed = steps.flatMap(({ removes = [] }) => removes).map(wordsOf)
  return lines.filter((line) => !removed.some((words) => wordsOf(line).includes(words)))
}
