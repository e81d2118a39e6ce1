/**
 * Checks the cursors of a log that have no stored position yet. If a program changes the topics of a cursor, the log sees
 * a new one, which would repeat handled events or skip a backlog.
 */
import type { BasicLogApi } from '../api/api.js'
import type { CursorDescription } from '../api/cursor-api.js'
import type { Position } from '../api/read-api.js'
import {
  areAmong,
  checkCursorTopics,
  describeTopics,
  isOverSeveral,
  shareTopic,
} from '../arguments/cursor-topics.js'
import type { CheckedTopics } from '../arguments/position.js'
import { ArgumentError } from '../errors.js'
import { warn } from '../warnings/warn.js'
import { type CursorName, keyOf } from './cursor-name.js'

export interface StartingCursor extends CursorName {
  /** Whether the cursor has no position, although its name has one in other topics that overlap with its own. */
  startsAnew(): Promise<boolean>
  /** Moves the cursor, unless somebody has used it. It fences no reader, and does not make this object the owner. */
  saveStart(from: Position): Promise<void>
}

/**
 * A check may look at all cursors of the log. So a program that creates a cursor for each user gets no more checks once
 * this many have passed. If it has changed their topics, the first one fails.
 */
const passedChecksMax = 100

export class NewCursors {
  readonly #log: Pick<BasicLogApi, 'cursors'>
  /** Each kind has its own bound. So a cursor in each of many topics leaves checks for those over several topics. */
  readonly #passed = { ofOne: new Set<string>(), ofSeveral: new Set<string>() }

  constructor(log: Pick<BasicLogApi, 'cursors'>) {
    this.#log = log
  }

  /** Rejects with ArgumentError if the cursor seems to replace an earlier one of its name. */
  async check(cursor: StartingCursor): Promise<void> {
    const passed = isOverSeveral(cursor.topic) ? this.#passed.ofSeveral : this.#passed.ofOne
    if (passed.size >= passedChecksMax || passed.has(keyOf(cursor))) return
    if (await cursor.startsAnew()) {
      const earlier = await this.#replacedBy(cursor)
      if (earlier !== undefined) throw changedTopicsError(cursor, earlier)
      warn('GOETHE_STARTS_ANEW', startsAnewWarning(cursor), { scope: passed })
    }
    passed.add(keyOf(cursor))
  }

  /**
   * Leaves out two kinds of cursors, which a correct program may have under the same name. One is a cursor of a prefix
   * that includes all the new topics, such as the total beside a cursor for each topic. The other is one that the caller
   * has no permission to see.
   */
  async #replacedBy({ topic, consumer }: CursorName): Promise<CursorDescription | undefined> {
    const { selector } = checkCursorTopics(topic)
    for (const one of topicsToSearch(selector)) {
      for (const other of await this.#log.cursors({ topic: one })) {
        if (other.consumer !== consumer || other.topic === topic || !hasPosition(other)) continue
        const others = checkCursorTopics(other.topic).selector
        const isTotal = others.type === 'prefix' && areAmong(selector, [{ prefix: others.prefix }])
        if (!isTotal && shareTopic(others, selector)) return other
      }
    }
    return undefined
  }
}

/** Undefined stands for all topics. */
function topicsToSearch(selector: CheckedTopics): readonly (string | undefined)[] {
  if (selector.type === 'prefix') return [undefined]
  return selector.type === 'list' ? selector.topics : [selector.topic]
}

function hasPosition({ updatedAt, sequence }: CursorDescription): boolean {
  return updatedAt.getTime() > 0 || sequence > 0
}

function changedTopicsError({ topic, consumer }: CursorName, earlier: CursorDescription): Error {
  return new ArgumentError(
    `The cursor '${consumer}' of ${describeTopics(topic)} is new, but this name has a position in ` +
      `${describeTopics(earlier.topic)}. It would repeat handled events or skip a backlog. To continue from that ` +
      `position, pass { from: { after: ${earlier.id}n } }, which also skips the older events of added topics. ` +
      `To start anew, use another name, or first call log.cursor('${earlier.topic}', '${consumer}').delete()`,
  )
}

/** The text names only the cursor's own topics, because its caller may have no permission to know of others. */
function startsAnewWarning({ topic, consumer }: CursorName): string {
  return (
    `The cursor '${consumer}' of ${describeTopics(topic)} starts anew, although this name has already ` +
    'read some of these events with other topics. It may repeat handled events or skip a backlog. To continue, ' +
    "take the id from the earlier cursor's position(), and call seek({ after: id }) once"
  )
}
