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

const replacedWarningsOfWorkflows = [
  'RUN_ID_TAKEN',
  'RETRY_UNCHECKED',
  'REPEATED_NAME',
  'WORK_AFTER_CANCEL',
  'WAIT_NOT_REACHED',
  'RETURN_IN_REPLAY',
  'EQUAL_WAITS',
  'EVENT_BEFORE_REUSE',
  'WAIT_SHARED',
  'TRIGGER_OLD_EVENTS',
  'TRIGGER_SHARED',
]

const adviceOnWorkflows = 'snippets/advice/workflows.test.ts'

export const upgradeSteps: readonly UpgradeStep[] = [
  {
    title: "Guard each change in the past of a workflow's runs",
    removes: ['doubt'],
    edits: [
      {
        file: 'snippets/workflow-check.mjs',
        from: "  await run.step('audit'",
        to: "  if (run.patched('audit')) await run.step('audit'",
      },
      {
        file: 'snippets/workflow-check.mjs',
        from: " //=> fulfil-17 { added: [ 'audit' ], dropped: [] }",
        to: '',
      },
    ],
  },
  {
    title: 'Say which event a wait needs, await each step, and shield each clean-up',
    edits: [
      ...replacedWarningsOfWorkflows.filter((code) => !code.startsWith('WAIT_')),
      'NOT_AWAITED',
    ].map((code) => withoutAdvice(code, adviceOnWorkflows)),
  },
  {
    title: 'Use `describe` and `list` to inspect runs',
    removes: ['Workflows.waiting', 'Workflows.failed'],
    edits: [
      {
        file: 'videos/main.e2e.test.ts',
        from: "await flows.historyOf('stuck')",
        to: "(await flows.describe('stuck')).timeline",
      },
      {
        file: 'videos/videos.test.ts',
        from: "(await flows.historyOf('a'))",
        to: "(await flows.describe('a')).timeline",
      },
    ],
  },
  {
    title: 'Read with `batches`, not with `blocks`',
    removes: [
      'Reader.blocks',
      'BlockReader.blocks',
      'Consumer.checked',
      'RemoteConsumer.checked',
      'WebConsumer.checked',
    ],
  },
  {
    title: 'Erase runs before you redact all topics',
    edits: ['RUNS_NOT_ERASED', 'REUSED_RUN_ERASED'].map((code) =>
      withoutAdvice(code, adviceOnWorkflows),
    ),
  },
  {
    title: 'Pass `skipTrimmed` to commands on trimmed topics',
    edits: [
      {
        file: 'snippets/close-books.mjs',
        from: 'const account = {',
        to: 'const account = { skipTrimmed: true,',
      },
      withoutAdvice('COMMAND_ON_RETENTION'),
    ],
  },
  {
    title: 'Pass `skipTrimmed` to a rebuild from trimmed topics',
    edits: [
      withoutAdvice('PARTIAL_REBUILD'),
      {
        file: 'snippets/advice/logs.int.test.ts',
        from: "silenceWarnings('GOETHE_PARTIAL_REBUILD')",
        to: 'silenceWarnings()',
      },
    ],
  },
  { title: 'Check schemas without `exact`', edits: [withoutAdvice('INEXACT_DATA')] },
  { title: 'Add a missing upcast', edits: [withoutAdvice('SCHEMA_MISMATCH')] },
  {
    title: 'Let a command read the events that it appends',
    edits: [withoutAdvice('UNREAD_TOPIC')],
  },
  {
    title: 'Pass `hold: false` to drop a backlog',
    edits: [
      // This test expects a warning of a hold that a projection without the option now moves.
      {
        file: 'snippets/advice/logs.int.test.ts',
        from: "follow('OLD_HOLD', '{ hold: false }',",
        to: "void ('OLD_HOLD', '{ hold: false }',",
      },
      // This test shows the bytes of a consumer, which have its hold now.
      {
        file: 'snippets/storage.test.ts',
        from: 'test.each([...stored.keys()])',
        to: 'test.each([...stored.keys()].filter((name) => !/cursor|format|header|end/.test(name)))',
      },
    ],
  },
  {
    title: 'Remove the pinned format',
    removes: [
      '--format-hold',
      '--format-allow',
      'Config.format',
      'keepFormat',
      'KeepFormat',
      'holdFormat',
    ],
  },
  {
    title: 'Pass a prefix instead of a name with `*`',
    edits: [
      // This test expects the warning that has become an error.
      {
        file: 'snippets/advice/consumers.test.ts',
        from: "follow('NO_WILDCARD',",
        to: "void ('NO_WILDCARD',",
      },
    ],
  },
  { title: 'Remove `startTogether`, and do not trust `attempt: 1`', removes: ['startTogether'] },
  {
    title: 'Ask for endless retries',
    edits: [
      // This test expects the warning that the default has replaced.
      {
        file: 'snippets/advice/consumers.test.ts',
        from: "follow('NO_DEAD_LETTER',",
        to: "void ('NO_DEAD_LETTER',",
      },
    ],
  },
  {
    title: 'Give unrelated consumers different names',
    // These tests expect a consumer with other topics to start anew.
    edits: ['STARTS_ANEW', 'STARTED_ANEW'].map((code) => ({
      file: 'snippets/advice/consumers.test.ts',
      from: `follow('${code}',`,
      to: `void ('${code}',`,
    })),
  },
  {
    title: 'Count erased events in a loop or in `applyRedacted`',
    edits: [
      // This test expects a handler to fail on an erased job.
      {
        file: 'snippets/advice/consumers.test.ts',
        from: "follow('FAILS_ON_REDACTED',",
        to: "void ('FAILS_ON_REDACTED',",
      },
    ],
  },
  { title: 'Import without `--allow-late`', removes: ['--allow-late'] },
  { title: 'Check the periods of histograms', removes: ['--local-dates'] },
  {
    title: 'Write prefixes in `authorize` as objects',
    edits: [{ file: 'ledger/console.ts', from: "topics: '*'", to: "topics: { prefix: '' }" }],
  },
  {
    title: 'Stop silencing the warnings that are gone',
    removes: [
      ...replacedWarningsOfWorkflows.map((code) => `GOETHE_${code}`),
      'GOETHE_TIME_MOVED',
      'GOETHE_NO_DEAD_LETTER',
      'GOETHE_SMALL_POOL',
      'GOETHE_LOG_REPLACED',
      'GOETHE_STARTED_ANEW',
      'GOETHE_BACKGROUND_FAILED',
      'GOETHE_UNLOCKED_STORE',
      'GOETHE_MISLEADING_ZONE',
      'GOETHE_LOST_IN_JSON',
      'GOETHE_SEQUENCE_REUSED',
      'GOETHE_PARTIAL_REBUILD',
      'GOETHE_INEXACT_DATA',
      'GOETHE_COMMAND_ON_RETENTION',
      'GOETHE_UNREAD_TOPIC',
      'GOETHE_OPTION_IGNORED',
      'GOETHE_EVENT_AS_PAYLOAD',
      'GOETHE_UNSAFE_COMMAND',
      'GOETHE_NO_WILDCARD',
      'GOETHE_REDACTED_TAGS',
      'GOETHE_REUSED_RUN_ERASED',
    ],
  },
]

/** Turns off the test of a warning that has become an error. */
function withoutAdvice(code: string, file = 'snippets/advice/logs.int.test.ts'): Edit {
  return { file, from: `follow('${code}',`, to: `void Array.of('${code}',` }
}

/** Leaves out the lines of `broken` whose missing name an upgrade step removes. */
export function withoutSteps(
  lines: readonly string[],
  steps: readonly UpgradeStep[] = upgradeSteps,
): string[] {
  const wordsOf = (text: string): string => ` ${text.replaceAll('.', ' ')} `
  const removed = steps.flatMap(({ removes = [] }) => removes).map(wordsOf)
  return lines.filter((line) => !removed.some((words) => wordsOf(line).includes(words)))
}
