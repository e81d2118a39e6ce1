/** What the model checks. A failed check names one of these promises. */

/** The promises of docs/reference/guarantees.md, by their names there. */
export const guarantees = [
  'Acknowledged events are stored',
  'All or nothing',
  'One order',
  'Events keep their time',
  'Other topics change no result',
  'Readers see stored events only',
  'No gap, no duplicate',
  'Decisions miss no event',
  'Exactly once in a database',
  'Ordered consumers keep the order',
  'No job starves',
  'Attempts are bounded',
  'A last attempt starts once',
  'Limits apply',
  'A pause lasts',
  'A postponed event waits, and keeps its attempt',
  'A retry can start now',
  'A removed event blocks nothing',
  'A lost job is told to stop',
  'Events do not change',
  'Erasure is finished',
  'Scheduled events come once',
  'Histories do not mix',
  'Damage is reported',
  'Memory is bounded',
  'A replaced directory is left alone',
  'Retries are safe',
  'Unknown outcomes have their own codes',
  'Streams continue',
  'Acknowledged events are on two disks',
  'All members have the same order',
] as const

/** Promises of the API. */
export const contracts = [
  'A condition is true at its place',
  'A refusal has a reason',
  'A query equals a filter',
  'Counts equal the events',
  'A cursor stays where it was put',
  'Unhandled work never counts as done',
  'Handled work does not come again',
  'Removals do what they say',
  'Dead letters stay as long as their work',
  'Only the log writes its own records',
  'No reader changes what others see',
  'A restore equals its source',
  'verify finds nothing',
  'A repair accounts for what is missing',
] as const

/** The promises of docs/reference/guarantees.md for a log with a bucket. */
export const ofBuckets = [
  'A copy equals the log at some moment',
  'A copy has all that was confirmed',
  'A replaced writer confirms nothing',
  'A running writer keeps its bucket',
  'The writer notices what the bucket loses',
  'A restore to a time says what it lacks',
  'Uploads resume after offline reads',
  'A purge leaves no secret',
] as const

export type Promised = (typeof guarantees | typeof contracts | typeof ofBuckets)[number]

/** The other promises of docs/reference/guarantees.md: the same check, or the test that has the faults for it. */
export const checkedOtherwise: Record<string, Promised | `${string}.ts`> = {
  'No commit undoes a seek': 'A cursor stays where it was put',
  'A hold keeps unfinished events': 'Removals do what they say',
  'Lost events are reported': 'packages/core/conformance/lost-events.ts',
  'A takeover loses nothing': 'Acknowledged events are stored',
  'A process stays with its log': 'packages/shared/src/replaced-directory.int.test.ts',
  'The CLI leaves no root-owned files': 'packages/cli/src/opening/other-user.int.test.ts',
  'A workflow appends once': 'packages/workflows/src/generated.slow.test.ts',
  'A replay takes the same path': 'packages/workflows/src/generated.slow.test.ts',
  "A run's past is fixed": 'tests/bank/bank.e2e.test.ts',
  'Stored results stay with their steps': 'tests/bank/bank.e2e.test.ts',
  'A cancellation ends the work': 'tests/bank/bank.e2e.test.ts',
  'One run harms no other': 'tests/bank/bank.e2e.test.ts',
  'No owed undo is lost': 'tests/bank/bank.e2e.test.ts',
  'A run finishes its clean-up': 'tests/bank/bank.e2e.test.ts',
  'Work that has succeeded does not fail': 'packages/workflows/src/misuse.test.ts',
  'No run stalls in silence': 'packages/workflows/src/generated.slow.test.ts',
  'No run fails in silence': 'packages/workflows/src/worker/start-worker.test.ts',
  'A wake-up reads what is new': 'packages/workflows/src/costs.slow.test.ts',
  'An erased run keeps no data': 'packages/workflows/src/generated.slow.test.ts',
  'Readers see committed events only': 'Readers see stored events only',
  'Unknown outcomes have their own code': 'Unknown outcomes have their own codes',
  'No single clock removes events': 'packages/cluster/src/log/majority-clock.test.ts',
  'No single clock appends a scheduled event': 'packages/server/src/cluster/scheduled.int.test.ts',
  'The cluster works without Kubernetes or etcd': 'tests/cluster/fail-over.e2e.test.ts',
  'Members are authenticated': 'tests/cluster/joining.e2e.test.ts',
}
