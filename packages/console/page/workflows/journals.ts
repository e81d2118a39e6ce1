/** The topics that store runs, and the client that reads and changes their runs. Its script loads on first use. */
import type { WorkflowRuns } from '@goethe/workflows'
import { useEffect } from 'preact/hooks'
import type { Outcome } from '../parts/outcome.js'
import { route } from '../parts/route.js'
import { useAnswer } from '../parts/use-answer.js'
import { outcomeForWorkers } from '../parts/worker-outcome.js'
import { type CursorList } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { type RequestOptions, ServerError, call, isTransient } from '../server/request.js'
import { may } from '../server/rights.js'
import { token } from '../server/token.js'
import { Store } from '../store.js'
import type * as client from './client.js'

const defaultJournal = 'workflows'
const refreshMs = 60_000

/** Every worker of workflows creates these cursors in its journal. */
const journalCursors = ['executor', 'keeper']

/** The journals that the user may read. Undefined before the first search. */
export const journals = new Store<readonly string[] | undefined>(undefined)

/**
 * Searches the journals again on each page, and each minute. `section` names the page, and is undefined before the
 * login.
 */
export function useJournals(section: string | undefined): readonly string[] | undefined {
  useAnswer(section, {
    load: (_key, options) => findJournals(options),
    everyMs: refreshMs,
    ignoresActions: true,
  })
  useEffect(() => {
    if (section === undefined) journals.set(undefined)
  }, [section])
  return journals.use()
}

/** A failed request only hides journals. The page itself reports a server that is gone. */
async function findJournals(options: RequestOptions): Promise<void> {
  const failures: unknown[] = []
  const ask = <Result>(path: string): Promise<Result | undefined> =>
    call<Result>(path, options).catch((error: unknown) => void failures.push(error))
  const [named, ...listed] = await Promise.all([
    ask<{ topics: string[] }>(pathOf(['v1', 'topics'], { prefix: defaultJournal, limit: 1 })),
    ...journalCursors.map((consumer) => ask<CursorList>(pathOf(['v1', 'cursors'], { consumer }))),
  ])
  options.signal?.throwIfAborted()
  const cursors = listed.flatMap((one) => one?.cursors ?? [])
  const has = (topic: string, name: string): boolean =>
    cursors.some((cursor) => cursor.topic === topic && cursor.consumer === name)
  const found = new Set<string>(named?.topics.filter((topic) => topic === defaultJournal))
  for (const { topic } of cursors) {
    if (journalCursors.every((name) => has(topic, name))) found.add(topic)
  }
  journals.set([...found].filter((topic) => may('read', topic)))
  if (failures.some(isTransient)) throw failures.find(isTransient)
}

/** The journal that the address names, or else the first one. */
export function chosenJournal(): string {
  return route.value.query['topic'] ?? journals.value?.[0] ?? defaultJournal
}

/** The outcome of an action after which a worker must continue runs. */
export function outcomeForRuns(text: string, topic: string): Promise<Outcome> {
  return outcomeForWorkers(text, [{ topic, consumer: 'executor' }])
}

let connecting: Promise<ReturnType<typeof client.runsAt>> | undefined
let scriptPath = 'console/workflows.js'

export async function runsOf(topic: string): Promise<WorkflowRuns> {
  connecting ??= import(new URL(scriptPath, document.baseURI).href).then(
    ({ runsAt }: typeof client) => runsAt(new URL('.', document.baseURI).href, fetchWithToken),
    () => {
      connecting = undefined
      // A browser never repeats an import that has failed.
      scriptPath = `console/workflows.js?retry=${Date.now()}`
      throw new ServerError('The server has not sent a part of the console', 'GOETHE_UNAVAILABLE')
    },
  )
  return (await connecting)(topic)
}

async function fetchWithToken(url: RequestInfo | URL, options?: RequestInit): Promise<Response> {
  const headers = new Headers(options?.headers)
  if (token.value !== undefined) headers.set('authorization', `Bearer ${token.value}`)
  const response = await fetch(url, { ...options, headers })
  if (response.status === 401) token.reject()
  return response
}
