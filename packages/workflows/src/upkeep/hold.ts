/** A cursor with `hold` keeps trims and retention away from the journal. Only a sweep moves it. */
import type { CursorApi } from '@goethe/core'
import type { Journal } from '../journal/journal.js'
import { runIdOf } from '../journal/stored-form.js'

export const keeperName = 'keeper'
const quietKeeperName = 'quiet-keeper'

/** Creates the cursor if it is missing. If somebody has trimmed past it, the runs that this has hit will fail. */
export async function holdJournal(journal: Journal): Promise<void> {
  const { log, topic } = journal
  const cursor = keeperOf(journal)
  const position = await cursor.position({ consistency: 'linearizable' })
  const [trimmed] = await log.topics({ prefix: topic, trimmedAfter: position?.id ?? 0n, limit: 1 })
  if (trimmed === topic) await wakeLostRuns(journal)
  if (position === undefined) await cursor.seek('start')
}

/** Lets a trim remove the events before this id. */
export async function releaseBefore(journal: Journal, id: bigint): Promise<void> {
  const cursor = keeperOf(journal)
  const position = await cursor.position({ consistency: 'linearizable' })
  if (position === undefined || position.id < id) await cursor.seek(id)
  const quiet = keeperOf(journal, quietKeeperName)
  const quietPosition = await quiet.position({ consistency: 'linearizable' })
  if (quietPosition !== undefined && quietPosition.id < id) await quiet.seek(id)
}

/** A sweep of release 0.6 would remove quiet copies, which it cannot read. It does not move this second cursor. */
export async function holdQuietCopies(journal: Journal): Promise<void> {
  const cursor = keeperOf(journal, quietKeeperName)
  if ((await cursor.position({ consistency: 'linearizable' })) === undefined)
    await cursor.seek('start')
}

function keeperOf({ log, topic }: Journal, name = keeperName): CursorApi {
  return log.cursor(topic, name, { hold: true })
}

/** A timer is all that is left of a lost run that waits. Its event makes a worker store the failure. */
async function wakeLostRuns(journal: Journal): Promise<void> {
  const { log, topic } = journal
  let page = await log.scheduled(topic)
  while (page.length > 0) {
    const timers = page.filter(({ type }) => type === 'Woken')
    const runs = await journal.loadAll(timers.map((timer) => runIdOf(timer)!))
    for (const timer of timers) {
      const isLost = runs.get(runIdOf(timer)!)!.started === undefined
      if (isLost) await log.runScheduled(topic, timer.position)
    }
    page = await log.scheduled(topic, { after: page.at(-1)!.position })
  }
}
