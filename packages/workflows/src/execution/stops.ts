/** What an operator reads if a replay cannot go on. Each message names the way out. */
import type { RunState } from '../journal/run-state.js'
import { shownOutcomesMax } from '../tuning.js'
import { withoutCounter } from './replay/path.js'

const misfit = 'The code no longer fits this run'
const oldCode = 'Give this run its old code, by a rollback or with run.version, and retry it'
const raceRemedy = `${oldCode}. If the code has not changed, start a new run for the remaining work`

export const stops = {
  droppedContinuation:
    "The function goes on after continueWith(). Write 'return run.continueWith(input)', also return that result from each helper, and retry the run",
  reusedName: (state: RunState, name: string, later: ReadonlySet<string>): string =>
    `The retry cannot go on: the run used the name '${name}' after its error, and another call could now get that outcome or key. ${forceText(state, (other) => later.has(other))} Otherwise start a new run for the remaining work. To prevent this, give each call its own name, such as ${ownNameFor(name)}`,
  movedCounter: (state: RunState, name: string): string =>
    `${misfit}: the operation that was stored as '${name}' would now get another counter, and so the outcome or the key of another call. ${oldCode}. ${forceText(state, (other) => withoutCounter(other) === withoutCounter(name))}`,
  ignoredWinner: (name: string): string =>
    `${misfit}: it went on after '${name}', but another branch would now win that race. ${oldCode}`,
  promotedLoser: (name: string): string =>
    `The run cannot go on: '${name}' could now win a race that it had lost. ${raceRemedy}`,
  lostToOrder: (name: string): string =>
    `The run cannot go on: it began '${name}' after a race that another branch would now win. ${raceRemedy}`,
  lostCancellation: (name: string): string =>
    `${misfit}: it was cancelled at '${name}', and would now go on as if it was not. ${oldCode}`,
}

export function ownNameFor(name: string): string {
  return `\`${withoutCounter(name)}-\${id}\``
}

function forceText({ outcomes }: RunState, isInDoubt: (name: string) => boolean): string {
  const names = outcomes.flatMap(({ name }) => (isInDoubt(name) ? `'${name}'` : []))
  const more = names.splice(shownOutcomesMax).length
  const list = `${names.join(', ') || 'none'}${more > 0 ? ` and ${more} more` : ''}`
  return `These outcomes would be used again: ${list}. If each fits the call that now has its name, retry the run with 'force'.`
}
