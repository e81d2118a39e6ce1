//#region
import { isAbsolute } from 'node:path'
import { openLog as open } from 'goethe'

/** @type {typeof globalThis & { log?: ReturnType<typeof open>, stopping?: AbortController }} */
const shared = globalThis

export const stopping = (shared.stopping ??= new AbortController()) // aborted on SIGTERM

export async function openLog() {
  const directory = process.env.LOG_DIRECTORY ?? ''
  if (!isAbsolute(directory)) throw new Error('LOG_DIRECTORY must be an absolute path')
  shared.log ??= open(directory).catch((error) => {
    delete shared.log // the next call tries again
    throw error
  })
  return shared.log
}
//#endregion
