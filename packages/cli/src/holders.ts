import type { EventLogApi } from '@goethe/core'
import { describeTopics } from '@goethe/core/contract'
import { cursorPages } from './cursor-pages.js'
import { ifAllowed } from './if-allowed.js'
import { escapeControls } from './output/payload.js'
import type { Shell } from './shell.js'

/** Tells which consumers hold a topic, and how to release them. A caller who may not list them hears nothing. */
export async function noteHolders(
  { notes }: Shell,
  log: EventLogApi,
  topic: string,
): Promise<void> {
  const holders = (await ifAllowed(holdersOf(log, topic))) ?? []
  if (holders.length === 0) return
  await notes.line(
    `The log keeps the unfinished events of ${escapeControls(holders.join(', and of '))}. ` +
      'To end that, run goethe hold TOPICS CONSUMER --release.',
  )
}

async function holdersOf(log: EventLogApi, held: string): Promise<string[]> {
  const holders: string[] = []
  for await (const page of cursorPages(log, held)) {
    for (const { topic, consumer, hold } of page)
      if (hold) holders.push(`consumer ${consumer} of ${describeTopics(topic)}`)
  }
  return holders
}
