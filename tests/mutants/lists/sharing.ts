/** Bugs against the promises of a shared directory. */
import type { Mutant } from '../mutant.js'

export const mutants: Mutant[] = [
  {
    name: 'a process watches no new owner after the first one has gone',
    promise: 'A takeover loses nothing',
    file: 'packages/shared/src/participant.ts',
    before: "socket.once('close', () => void this.#replaceOwner(0))",
    after: "socket.once('error', () => void this.#replaceOwner(0))",
    tests: ['packages/shared/src/shared-log.int.test.ts'],
    title: 'another takes over without a call',
  },
  {
    name: 'a process gives its proof only to the first owner',
    promise: 'A takeover loses nothing',
    file: 'packages/shared/src/participant.ts',
    before: 'if (this.#verifiedSocket === socketName) return',
    after: 'if (this.#verifiedSocket !== undefined) return',
    tests: ['packages/shared/src/shared-log.int.test.ts'],
    title: 'readers, cursors and consumers go on',
  },
  {
    name: 'a process accepts any later log',
    promise: 'A process stays with its log',
    file: 'packages/shared/src/participant.ts',
    before: '(this.#identity ??= found)',
    after: '(this.#identity = found)',
    tests: ['packages/shared/src/replaced-directory.int.test.ts'],
    title: 'sends no call to the owner',
  },
  {
    name: 'a process forgets what it has appended with appendAll',
    promise: 'A process stays with its log',
    file: 'packages/shared/src/seen-history.ts',
    before: 'for (const receipt of result) this.noteReceipts(receipt)',
    after: 'for (const receipt of result.slice(1)) this.noteReceipts(receipt)',
    tests: ['packages/shared/src/seen-history.test.ts'],
  },
  {
    name: 'a failed owner releases its lock while its handlers run',
    promise: 'Ordered consumers keep the order',
    file: 'packages/shared/src/owner.ts',
    before: 'await waitForHandlers(',
    after: 'void waitForHandlers(',
    tests: ['packages/shared/src/shared-log.int.test.ts'],
    title: 'waits for the handlers of its owner',
  },
]
