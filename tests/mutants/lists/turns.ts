/** Bugs in the turns of jobs, and in `limitEach`, in the engine on abstract-level. */
import type { Mutant } from '../mutant.js'

const consumer = 'packages/core/src/level/plugins/consumer'
const stored = { tests: [`${consumer}/limits/value-limits.slow.test.ts`] }
const model = { tests: ['tests/model/model.e2e.test.ts'], title: 'a log in memory' }
const conformance = (title: string): Pick<Mutant, 'tests' | 'title'> => ({
  tests: ['packages/core/conformance/memory-level.int.test.ts'],
  title: `stores view consumer: ${title}`,
})

export const mutants: Mutant[] = [
  {
    name: 'a due retry always goes first',
    promise: 'No job starves',
    file: `${consumer}/waiting/fair-job-queue.ts`,
    before: 'line.isRetryNext = job.dueMs === undefined',
    after: 'line.isRetryNext = true',
    ...model,
  },
  {
    name: 'a due retry waits behind all new events',
    promise: 'No job starves',
    file: `${consumer}/waiting/fair-job-queue.ts`,
    before: '(this.isRetryNext || this.news.size === 0)',
    after: 'this.news.size === 0',
    ...conformance('turns due retries'),
  },
  {
    name: 'retries start in the order of the log',
    promise: 'No job starves',
    file: `${consumer}/waiting/retry-queue.ts`,
    before: 'job.rank ??= ++this.#lastRank',
    after: 'job.rank ??= job.task.sequence',
    ...conformance('turns due retries'),
  },
  {
    name: 'a value keeps its turn',
    promise: 'No job starves',
    file: `${consumer}/waiting/fair-job-queue.ts`,
    before: 'line.turn = ++this.#lastTurn\n    if (line.next.size > 0)',
    after: 'if (line.next.size > 0)',
    ...conformance('limitEach and turns values with work'),
  },
  {
    name: 'the next group does not look for the retries of the last one',
    promise: 'No job starves',
    file: `${consumer}/reading/delivery-source.ts`,
    before: 'this.jobs.hasValues || progress.hasUnreadRetries',
    after: 'this.jobs.hasValues && progress !== undefined',
    ...stored,
    title: 'a due retry',
  },
  {
    name: 'an attempt that outlasts its timeout does not count',
    promise: 'Attempts are bounded',
    file: `${consumer}/delivery/group-deliveries.ts`,
    before: "if (lease.stage === 'reserved') this.release(lease)",
    after: "if (lease.stage !== 'sent') this.release(lease)",
    ...model,
  },
  {
    name: 'a replayed dead letter goes to the end of its lanes',
    promise: 'Ordered consumers keep the order',
    file: `${consumer}/waiting/lanes.ts`,
    before: 'one.entry.id <= entry.id',
    after: 'one.entry.id >= 0n',
    ...conformance('order of replays replays keep'),
  },
  {
    name: 'a replayed dead letter runs beside a later event of its lane',
    promise: 'Ordered consumers keep the order',
    file: `${consumer}/waiting/lanes.ts`,
    before: 'lane.isHeld = isHeld',
    after: 'lane.isHeld = false',
    ...conformance('order of replays a replay waits'),
  },
  {
    name: 'a value has one place too many',
    promise: 'Limits apply',
    file: `${consumer}/limits/value-limits.ts`,
    before: 'slots >= this.#concurrency',
    after: 'slots > this.#concurrency',
    ...conformance('limitEach of concurrency each value'),
  },
  {
    name: 'a reserved start does not count for the rate of its value',
    promise: 'Limits apply',
    file: 'packages/core/src/level/plugins/consumer/shared-limits/value-starts.ts',
    before: 'starts.left(nowMs) > value.starting',
    after: 'starts.left(nowMs) > 0',
    ...stored,
    title: 'the starts of each value',
  },
  {
    name: 'a restart forgets the last starts of a value',
    promise: 'Limits apply',
    file: 'packages/core/src/level/plugins/consumer/shared-limits/value-starts.ts',
    before: 'withStarts(recent, value.starting,',
    after: 'withStarts(recent, 0,',
    ...stored,
    title: 'the starts of each value',
  },
  {
    name: 'two handlers from before a restart use one place of their value',
    promise: 'Limits apply',
    file: `${consumer}/handover/busy-keys.ts`,
    before: '(counts.get(key) ?? 0) + 1',
    after: '1',
    ...stored,
    title: 'the handlers of a returning worker',
  },
  {
    name: 'short rates displace the starts of a long one',
    promise: 'Limits apply',
    file: 'packages/core/src/level/plugins/consumer/shared-limits/recent-starts.ts',
    before: 'unused.sort((one, other) => one - other)',
    after: 'unused.sort((one, other) => other - one)',
    tests: ['packages/core/src/level/plugins/consumer/shared-limits/recent-starts.test.ts'],
  },
]
