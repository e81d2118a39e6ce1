import { type ConsumerWork, workPath } from '../server/consumer-work.js'
import { type CursorName, keyOf, loadCursor, maySee } from '../server/cursors.js'
import { call } from '../server/request.js'
import { type Outcome, done, shortfall } from './outcome.js'

/** The outcome of an action that has given work to consumers. It falls short if one of them cannot begin. */
export async function outcomeForWorkers(
  text: string,
  consumers: readonly CursorName[],
): Promise<Outcome> {
  const distinct = [...new Map(consumers.map((one) => [keyOf(one), one])).values()]
  // The action has succeeded, whatever happens to these requests.
  const reasons = await Promise.all(
    distinct.filter(maySee).map((one) => whyIdle(one).catch(() => undefined)),
  )
  const reason = reasons.find((one) => one !== undefined)
  return reason === undefined ? done(text) : shortfall(`${text} The work waits, because ${reason}.`)
}

async function whyIdle(name: CursorName): Promise<string | undefined> {
  const { instances, paused } = await call<ConsumerWork>(workPath(name, 0))
  if (paused) return `${name.consumer} is paused`
  // Without a cursor, a consumer with the same name and other topics may have taken the work over.
  const isIdle = instances === 0 && (await loadCursor(name, {})) !== null
  return isIdle ? `no worker is running for ${name.consumer}` : undefined
}
