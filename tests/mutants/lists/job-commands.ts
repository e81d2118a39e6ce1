/** Bugs in how the command line stops the commands of its jobs. */
import type { Mutant } from '../mutant.js'

const stopping = {
  promise: 'A lost job is told to stop',
  tests: ['packages/cli/src/consume/jobs.int.test.ts'],
} satisfies Partial<Mutant>

export const mutants: Mutant[] = [
  {
    name: 'a timeout of a command counts as its own exit',
    file: 'packages/cli/src/consume/command-handler.ts',
    before: 'if (signal.aborted) return fail(',
    after: 'if (delivery.signal.aborted) return fail(',
    title: 'a timeout fails',
    ...stopping,
  },
  {
    name: 'a stopped command gets no time to clean up',
    file: 'packages/cli/src/consume/stop-child.ts',
    before: "send('SIGTERM')",
    after: "send('SIGKILL')",
    title: 'a timed stop',
    ...stopping,
  },
]
