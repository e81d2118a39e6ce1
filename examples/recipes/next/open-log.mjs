import { openLog as open } from 'goethe'

/** @type {typeof globalThis & { log?: Promise<import('goethe').SharedLog>, stopping?: AbortController }} */
const kept = globalThis

export const stopping = (kept.stopping ??= new AbortController()) // aborted on SIGTERM

export function openLog() {
  kept.log ??= open('./my-log', { shared: true }).catch((error) => {
    delete kept.log // the next call tries again
    throw error
  })
  return kept.log
}
