/** Transactions of the application. They stall, go back to savepoints, and commit or roll back. */
import { GoetheError } from '@goethe/core'
import type { Staged, TransactionLog } from '@goethe/postgres'
import { check } from '../check.js'
import type { Transaction } from '../ways/way.js'
import { type World, orCode } from '../world.js'

const promise = 'All or nothing'

export function usesTransaction({ way, without, random }: World): boolean {
  return way.begin !== undefined && !without.includes('within') && random.chance(0.25)
}

/**
 * Resolves to the receipts of the calls that `stage` makes. Rejects with the reason of a COMMIT that the log has
 * refused, and with GOETHE_ABORTED after a rollback.
 */
export async function inTransaction<Result>(
  world: World,
  stage: (log: TransactionLog) => Promise<Staged<Result>[]>,
): Promise<Result[]> {
  const { random } = world
  const transaction = await world.way.begin!()
  let staged: Staged<Result>[]
  let undone: Staged<unknown> | undefined
  try {
    if (random.chance(0.15)) undone = await stageAndUndo(world, transaction)
    staged = await stage(transaction.log)
    await world.pause(0.6)
  } catch (error) {
    await transaction.end('rollback')
    throw error
  }
  const how = random.chance(0.8) ? 'commit' : 'rollback'
  world.trace('a transaction ends with', how)
  const ending = Promise.allSettled([transaction.end(how)])
  // A caller that has lost the answer to its COMMIT asks for the receipts while that may still run.
  if (random.chance(0.7)) await ending
  const answers = await Promise.allSettled(
    [undone, ...staged].map(async (call) => call && orCode(call.receipt(), 'GOETHE_ABORTED')),
  )
  const [end] = await ending
  const isCommitted = how === 'commit' && end.status === 'fulfilled'
  const [ofUndone, ...receipts] = answers.map((answer) => {
    if (answer.status === 'fulfilled') return answer.value
    if (!world.isInterruption(answer.reason)) throw answer.reason
    throw new GoetheError(isCommitted ? 'GOETHE_OUTCOME_UNKNOWN' : 'GOETHE_CLOSED', 'No receipt')
  })
  check(promise, !undone || ofUndone === 'GOETHE_ABORTED', 'an undone call got', ofUndone)
  for (const receipt of receipts)
    check(promise, isCommitted !== (receipt === 'GOETHE_ABORTED'), how, end, 'gives', receipt)
  if (end.status === 'rejected') throw end.reason
  if (!isCommitted) throw new GoetheError('GOETHE_ABORTED', 'The transaction was rolled back')
  return receipts as Result[]
}

/** The history does not know this event, so it notices if the log stores it. */
async function stageAndUndo(
  { choose }: World,
  { log, query }: Transaction,
): Promise<Staged<unknown>> {
  await query('savepoint before')
  const staged = await log.append(choose.topic(), choose.content())
  await query('rollback to before')
  return staged
}
