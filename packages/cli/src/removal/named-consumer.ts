import type { CursorApi, CursorPosition, EventLogApi } from '@goethe/core'
import { shellWord } from '../arguments/command-line.js'
import { parseSelector } from '../arguments/position.js'
import { cursorPages } from '../listing/cursor-pages.js'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'

export interface NamedConsumer {
  cursor: CursorApi
  /** Undefined if the consumer has not committed a position. */
  position: CursorPosition | undefined
}

/** Finds a consumer by its topics, as `goethe cursors` lists them or as `goethe consume` takes them. */
export async function namedConsumer(
  log: EventLogApi,
  topic: string,
  consumer: string,
): Promise<NamedConsumer> {
  let otherTopics: string | undefined
  // The name of a single topic may end with an asterisk too.
  for (const topics of new Set([topic, parseSelector(topic)])) {
    const cursor = log.cursor(topics, consumer)
    const position = await cursor.position()
    if (position !== undefined) return { cursor, position }
    for await (const page of cursorPages(log, cursor.topic)) {
      const namesakes = page.filter((listed) => listed.consumer === consumer)
      if (namesakes.some((listed) => listed.topic === cursor.topic)) return { cursor, position }
      otherTopics ??= namesakes[0]?.topic
    }
  }
  throw new Failure(`The topic ${topic} has no consumer ${consumer}`, {
    advice:
      otherTopics === undefined
        ? `\`goethe cursors ${topic}\` lists its consumers`
        : `A consumer with this name reads several topics. To delete it, pass ${shellWord(otherTopics)} as the topic`,
    exitCode: exitCode.notFound,
  })
}
