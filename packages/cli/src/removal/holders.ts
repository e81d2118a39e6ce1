import type { CursorDescription, EventLogApi } from '@goethe/core'
import { describeTopics } from '@goethe/core/internal'
import { shellWord } from '../arguments/command-line.js'
import { cursorPages } from '../listing/cursor-pages.js'
import { ifAllowed } from '../listing/if-allowed.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'

/** Tells which consumers hold a topic, and how to release them. A caller who may not list them hears nothing. */
export async function noteHolders(
  { notes }: Shell,
  log: EventLogApi,
  topic: string,
): Promise<void> {
  const holders = (await ifAllowed(holdersOf(log, topic))) ?? []
  for (const { topic: topics, consumer } of holders) {
    const text =
      `The log keeps the unfinished events of consumer ${consumer} of ${describeTopics(topics)}. ` +
      `To end that, run goethe hold ${shellWord(topics)} ${shellWord(consumer)} --release.`
    await notes.line(escapeControls(text))
  }
}

async function holdersOf(log: EventLogApi, held: string): Promise<CursorDescription[]> {
  const holders: CursorDescription[] = []
  for await (const page of cursorPages(log, held)) holders.push(...page.filter(({ hold }) => hold))
  return holders
}
