/**
 * The connections on which activity.ts asks the server. The pool may be full, and its idle connections may be silent too.
 * So a probe opens a connection of its own, with the settings of the pool. It borrows one only if the pool does not show
 * those, or if the database has no room for another.
 */
import { answerMsMax, connectMsMax, probeMsMax } from '../limits.js'
import { type Factory, connectBeside, disconnect, isFactory } from './beside-pool.js'
import { Borrowed } from './borrowed.js'
import { isDatabaseFull } from './failures.js'
import type { PostgresPool } from './pool.js'
import { within } from './within.js'

/** 'queued': the login has worked, but no answer has come, as behind a pooler that is paused or saturated. */
export type Probed<Answer> = Answer | 'queued' | 'failed'

type Ask<Answer> = (connection: Borrowed) => Promise<Answer>

const ignore = (): undefined => undefined

/** Never rejects. */
export function probe<Answer>(pool: PostgresPool, ask: Ask<Answer>): Promise<Probed<Answer>> {
  const borrow = (): Promise<Probed<Answer>> => askOnPooled(pool, ask, connectMsMax)
  const asked = isFactory(pool)
    ? askOnNew(pool, ask).catch((error: unknown) =>
        isDatabaseFull(error) && pool.idleCount ? borrow() : ('failed' as const),
      )
    : borrow()
  return asked.catch(() => 'failed')
}

/** If one connection has gone silent, the idle ones often have too. Call this only when the server has just answered. */
export async function closeSilentIdle(pool: PostgresPool): Promise<void> {
  const ping = (): Promise<unknown> =>
    askOnPooled(pool, ({ query }) => query('select'), answerMsMax)
  await Promise.allSettled(Array.from({ length: pool.idleCount ?? 0 }, ping))
}

async function askOnNew<Answer>(pool: Factory, ask: Ask<Answer>): Promise<Probed<Answer>> {
  const client = await connectBeside(pool)
  const release = (): void => disconnect(client)
  try {
    const connection = new Borrowed(Object.assign(client, { release }))
    const answered = await within(
      probeMsMax,
      ask(connection).then((answer) => ({ answer })),
      'background',
    )
    return answered === undefined ? 'queued' : answered.answer
  } finally {
    release()
  }
}

async function askOnPooled<Answer>(
  pool: PostgresPool,
  ask: Ask<Answer>,
  timeoutMs: number,
): Promise<Probed<Answer>> {
  const requested = pool.connect()
  const given = await within(timeoutMs, requested)
  if (given === undefined) {
    requested.then((late) => late.release()).catch(ignore)
    return 'failed'
  }
  const connection = new Borrowed(given)
  const answered = await within(
    timeoutMs,
    ask(connection).then((answer) => ({ answer }), ignore),
  )
  if (answered === undefined) connection.close()
  else connection.giveBack()
  return answered === undefined ? 'failed' : answered.answer
}
