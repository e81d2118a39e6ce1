/** Tells the program when work in the background fails. No caller waits for that work, so nobody else would hear of it. */
import { GoetheError, type GoetheErrorCode, isGoetheError } from '@goethe/core/internal/basics'
import { warn } from '@goethe/core/internal/warnings'
import type { LogContext } from './context.js'
import { sqlStateOf } from './database/failures.js'

/** These errors stay until an operator acts. */
const lasting: readonly GoetheErrorCode[] = [
  'GOETHE_FORBIDDEN',
  'GOETHE_INVALID_STORE',
  'GOETHE_FORMAT',
]

/** Emits the error, and never rejects. A process that may only read, or whose log is being imported, is silent. */
export async function reportFailure(context: LogContext, error: unknown): Promise<void> {
  const { emit } = context
  if (!isGoetheError(error)) {
    const message = `Work in the background failed, and the log will try it again: ${String(error)}`
    return emit('error', new GoetheError('GOETHE_INTERNAL', message, { cause: error }))
  }
  if (error.code === 'GOETHE_IMPORT_INCOMPLETE' || error.code === 'GOETHE_CLOSED') return
  const state = sqlStateOf(error.cause)
  const isReplica = state === '25006' && error.code === 'GOETHE_READ_ONLY'
  if (isReplica || (state === '42501' && (await mayOnlyRead(context)))) return
  emit('error', error)
}

/** Returns a stand-in for the listeners of `error`. It prints one warning for each kind of lasting error. */
export function unheardErrors(): (error: GoetheError) => void {
  const scope = {}
  return ({ code, message }) => {
    if (!lasting.includes(code)) return
    warn(
      'GOETHE_UPKEEP_FAILED',
      `The log's work in the background, such as scheduled events and retention, has failed. ${message}`,
      { scope, subject: code },
    )
  }
}

/** A role that may append or schedule relies on the work in the background. */
async function mayOnlyRead({ database }: LogContext): Promise<boolean> {
  const text = `select (has_table_privilege('goethe.stored_events', 'insert')
    or has_table_privilege('goethe.waiting', 'insert'))::text as writes`
  return await database.read(text, []).then(
    ([row]) => row?.['writes'] === 'false',
    (error: unknown) => isGoetheError(error, 'GOETHE_CLOSED'),
  )
}
