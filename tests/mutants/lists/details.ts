/** Bugs in details of several features. */
import type { Mutant } from '../mutant.js'

export const mutants: readonly Mutant[] = [
  {
    name: 'a trim ignores the hold of a cursor over several topics',
    promise: 'Events do not change',
    file: 'packages/core/src/level/plugins/removal/trim-holds.ts',
    before: 'entriesOf(store, scans, allTopics)) several.push(entry)',
    after: 'entriesOf(store, scans, allTopics)) void entry',
    tests: [
      'packages/core/src/level/plugins/removal/trim-holds.test.ts',
      'packages/core/conformance/memory-level.int.test.ts',
    ],
  },
  {
    name: "a producer's check ignores its appends in the same commit",
    promise: 'Retries are safe',
    file: 'packages/core/src/level/append/producer-draft.ts',
    before: 'before ?? this.#taken.at(-1)?.producerSequence ?? ',
    after: 'before ?? ',
    tests: [
      'packages/core/src/level/append/producer-draft.test.ts',
      'packages/core/conformance/memory-level.int.test.ts',
    ],
  },
  {
    name: 'the condition of a due event misses one that comes due with it',
    promise: 'Scheduled events come once',
    file: 'packages/core/src/level/plugins/schedule/due-step.ts',
    before: '      this.parts.push(part)\n      this.#fresh?.add(part)',
    after: '      this.parts.push(part)',
    tests: [
      'packages/core/src/level/plugins/schedule/due-timer.test.ts',
      'packages/core/conformance/memory-level.int.test.ts',
    ],
  },
  {
    name: 'a slow clock gives a due event an id before its time',
    promise: 'Scheduled events come once',
    file: 'packages/core/src/level/plugins/schedule/due-step.ts',
    before: 'time: at > now ? at : now,',
    after: 'time: at > now ? now : now,',
    tests: ['packages/core/src/level/plugins/schedule/due-timer.test.ts'],
  },
  {
    name: 'a token stays valid after its issuer has withdrawn the key',
    promise: 'Rights are checked',
    file: 'packages/server/src/auth/jwt.ts',
    before: 'Math.min(expiresAtMs, nowMs + keysMsMax)',
    after: 'Math.max(expiresAtMs, keysMsMax)',
    tests: ['packages/server/src/auth/authenticator.test.ts'],
  },
  {
    name: 'a stream outlives its ticket',
    promise: 'Rights are checked',
    file: 'packages/server/src/auth/tickets.ts',
    before: "rights: ['read'] }], expiresAtMs: until }",
    after: "rights: ['read'] }] }",
    tests: ['packages/server/src/http/access/ticket-route.int.test.ts'],
  },
  {
    name: 'a running projection goes on in another history',
    promise: 'Histories do not mix',
    file: 'packages/projections/src/continuity.ts',
    before: 'if (includes === false) throw foreignError(name, progress)',
    after: 'if (includes === false) return point',
    tests: ['packages/projections/src/continuity.int.test.ts'],
  },
  {
    name: 'the list of topics shows a longer name than the one that was granted',
    promise: 'Rights are checked',
    file: 'packages/server/src/auth/visible-lists.ts',
    before: 'if (first === start) found.push(first)',
    after: 'if (first !== undefined) found.push(first)',
    tests: ['packages/server/src/auth/visible-lists.int.test.ts'],
  },
  {
    name: 'a restore trusts the last link of a writer that has crashed',
    promise: 'A restore to a time says what it lacks',
    file: 'packages/bucket/src/reading/restore-point.ts',
    before: "this.#next === undefined && (last.kind === 'released' || last.acknowledges)",
    after: 'this.#next === undefined',
    tests: ['packages/bucket/src/times.int.test.ts'],
  },
  {
    name: 'an expected id ignores an earlier append of the same commit',
    promise: 'One order',
    file: 'packages/core/src/level/append/expectation.ts',
    before: 'draft.plannedSequence === draft.lastSequence && draft.lastId',
    after: 'draft.lastId',
    tests: ['packages/core/src/level/append/condition-order.test.ts'],
  },
]
