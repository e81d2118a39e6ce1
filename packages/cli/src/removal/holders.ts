import type { EventLogApi } from '@goethe/core'
import { describeTopics } from '@goethe/core/internal/arguments'
import { managerOf } from '@goethe/core/internal/cursor'
import { shellWord } from '../arguments/command-line.js'
import { ifAllowed } from '../listing/if-allowed.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'
import { listHolds } from './holding-cursors.js'

/** Tells which consumers hold a topic, and how to release them. A caller who may not list them hears nothing. */
export async function noteHolders(
  { notes }: Shell,
  log: EventLogApi,
  topic: string,
): Promise<void> {
  const holders = (await ifAllowed(listHolds(log, topic))) ?? []
  for (const { topic: topics, consumer, boundedHold } of holders) {
    const bounds = boundedHold ? ' until they are 14 days old, or exceed a retention by size' : ''
    const manager = await managerOf(log, { topic: topics, consumer })
    const remedy = manager?.refuses.includes('release')
      ? manager.advice
      : `To end that, run goethe hold ${shellWord(topics)} ${shellWord(consumer)} --release.`
    const text =
      `The log keeps the unfinished events of consumer ${consumer} of ${describeTopics(topics)}${bounds}. ` +
      remedy
    await notes.line(escapeControls(text))
  }
}
