/** Bugs in the checks of rights. */
import type { Mutant } from '../mutant.js'

export const mutants: Mutant[] = [
  {
    name: 'a condition needs no right to read the topics that it names',
    promise: 'Rights are checked',
    file: 'packages/server/src/auth/authorized-log.ts',
    before: 'checkReadTopics(unless?.in ?? topic)',
    after: 'checkReadTopics(topic)',
    tests: ['packages/server/src/auth/authorized-log.test.ts'],
  },
  {
    name: 'a dead-letter topic needs the right to read instead of append',
    promise: 'Rights are checked',
    file: 'packages/server/src/auth/authorized-log.ts',
    before: "this.#check('append', deadLetter)",
    after: "this.#check('read', deadLetter)",
    tests: ['packages/server/src/auth/authorized-log.test.ts'],
  },
  {
    name: 'a caller can unschedule events of other topics',
    promise: 'Rights are checked',
    file: 'packages/server/src/auth/authorized-log.ts',
    before: "refusal ??= this.#refusal('append', topic)",
    after: "refusal ??= this.#refusal('append', ofAppend)",
    tests: ['packages/server/src/auth/authorized-log.test.ts'],
  },
  {
    name: 'a grant for a longer prefix opens the shorter one',
    promise: 'Rights are checked',
    file: 'packages/server/src/grants.ts',
    before: 'startsWith(prefix, prefixOf(topics))',
    after: '(startsWith(prefix, prefixOf(topics)) || startsWith(topics, prefix))',
    tests: ['packages/server/src/auth/authorized-log.test.ts'],
  },
  {
    name: 'a remembered token outlives its expiry',
    promise: 'Rights are checked',
    file: 'packages/server/src/auth/jwt.ts',
    before: 'Math.min(expiresAtMs, nowMs + keysMsMax)',
    after: 'nowMs + keysMsMax',
    tests: ['packages/server/src/auth/authenticator.test.ts'],
  },
  {
    name: 'a ticket may also consume',
    promise: 'Rights are checked',
    file: 'packages/server/src/auth/tickets.ts',
    before: "rights: ['read']",
    after: "rights: ['read', 'consume']",
    tests: ['packages/server/src/http/ticket-route.int.test.ts'],
  },
]
