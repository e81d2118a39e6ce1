import { openLog as open } from 'goethe'

/** @type {typeof globalThis & { log?: ReturnType<typeof open>, stopping?: AbortController }} */
const shared = globalThis

export const stopping = (shared.stopping ??= new AbortController()) // aborted on SIGTERM

export function openLog() {
  shared.log ??= open('./my-log').catch((error) => {
    delete shared.log // the next call tries again
    throw error
  })
  return shared.log
}
