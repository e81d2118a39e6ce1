/**
 * The command line and the grants take 'order-*' for a prefix. The API takes it for one topic, so a call would find and
 * change nothing. It therefore rejects, unless that topic exists. So does a prefix that ends with '*', and a list of
 * several such names. A list of one name is not checked.
 *
 * The log or client that the program calls makes the check. A list of one topic does not survive the wire, so a server
 * passes the topics of reads, cursors and holds through `literally`. So does all code that knows that it has a name.
 */
import type { BasicLogApi } from '../api/api.js'
import type { EventReader, ReadTopics } from '../api/read-api.js'
import { isOverSeveral } from '../arguments/cursor-topics.js'
import { isTopicList } from '../arguments/position.js'
import { GoetheError, isGoetheError } from '../errors.js'

export type StarLog = Pick<BasicLogApi, 'describe' | 'scheduled' | 'topics'>

/** What else a call can take: a prefix or a list, only a prefix, or only a name. */
type Accepted = 'lists' | 'prefixes' | 'names'

/** The same topics, in a form that is not checked. */
export function literally(topics: ReadTopics): ReadTopics {
  return endsWithStar(topics) ? [topics] : topics
}

/** Undefined unless the topics look like a pattern. */
export function starCheckOf(
  log: StarLog,
  topics: ReadTopics,
  accepted: Accepted = 'lists',
): StarCheck | undefined {
  return isPattern(topics) ? new StarCheck(log, topics, accepted) : undefined
}

/** Makes a call once its topics have passed the check. Most need none, and the call begins at once. */
export function afterStarCheck<Result>(
  check: StarCheck | undefined,
  call: () => Promise<Result>,
): Promise<Result> {
  return check?.run()?.then(call) ?? call()
}

/** Whether a read must go through `readStarTopic`. */
export function isStarTopic(topics: ReadTopics): boolean {
  return isPattern(withoutList(topics))
}

/** `read` gets the name, also from a list, so that sequences remain valid positions. */
export function readStarTopic<Reader extends EventReader<unknown>>(
  log: StarLog,
  topics: ReadTopics,
  read: (topic: ReadTopics) => Reader,
): Reader {
  const check = starCheckOf(log, topics)
  const reader = read(withoutList(topics))
  if (check === undefined) return reader
  // The read begins at once, so that a read from 'end' misses no event that is appended during the check.
  const checked = async <Result>(result: Promise<Result>): Promise<Result> => {
    try {
      return (await Promise.all([result, check.run()]))[0]
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) await reader.close()
      throw error
    }
  }
  const iterate = (open: () => AsyncIterableIterator<unknown>) => () => {
    const iterator = open()
    const next = iterator.next.bind(iterator)
    return Object.assign(iterator, { next: () => checked(next()) })
  }
  const toArray: (...given: unknown[]) => Promise<unknown> = reader.toArray.bind(reader)
  // The reader keeps its identity, because each log's class has members beyond the API.
  return Object.assign(reader, {
    [Symbol.asyncIterator]: iterate(reader[Symbol.asyncIterator].bind(reader)),
    batches: iterate(reader.batches.bind(reader)),
    toArray: (...given: unknown[]) => checked(toArray(...given)),
  })
}

export class StarCheck {
  readonly #log: StarLog
  readonly #topics: ReadTopics
  readonly #accepted: Accepted
  #hasPassed = false
  #running: Promise<void> | undefined

  constructor(log: StarLog, topics: ReadTopics, accepted: Accepted) {
    this.#log = log
    this.#topics = topics
    this.#accepted = accepted
  }

  /** Rejects with GOETHE_TOPIC_NOT_FOUND. Returns undefined once the check has passed. */
  run(): Promise<void> | undefined {
    if (this.#hasPassed) return undefined
    return (this.#running ??= this.#isMissing().then((isMissing) => {
      this.#running = undefined
      if (isMissing) throw starError(this.#topics, this.#accepted)
      this.#hasPassed = true
    }))
  }

  /** False if the log cannot tell, as for a caller who may not read the topic. The call reports its own errors. */
  async #isMissing(): Promise<boolean> {
    const topics = this.#topics
    if (typeof topics === 'string') return this.#lacks(topics)
    if (isTopicList(topics))
      return (await Promise.all(topics.map((topic) => this.#lacks(topic)))).every(Boolean)
    return this.#log.topics({ prefix: topics.prefix, limit: 1 }).then(
      (found) => found.length === 0,
      () => false,
    )
  }

  async #lacks(topic: string): Promise<boolean> {
    const options = { consistency: 'linearizable' } as const
    try {
      await this.#log.describe(topic, options)
      return false
    } catch (error) {
      if (!isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) return false
    }
    // The first event of a topic may still be scheduled.
    return this.#log.scheduled(topic, { limit: 1, ...options }).then(
      (events) => events.length === 0,
      () => false,
    )
  }
}

function endsWithStar(topics: ReadTopics): topics is string {
  return typeof topics === 'string' && topics.endsWith('*') && !isOverSeveral(topics)
}

function isPattern(topics: ReadTopics): boolean {
  if (typeof topics === 'string') return endsWithStar(topics)
  if (isTopicList(topics)) return topics.length > 1 && topics.every(endsWithStar)
  return typeof topics?.prefix === 'string' && topics.prefix.endsWith('*')
}

function withoutList(topics: ReadTopics): ReadTopics {
  return isTopicList(topics) && topics.length === 1 ? topics[0]! : topics
}

function starError(topics: ReadTopics, accepted: Accepted): GoetheError {
  const topic =
    typeof topics === 'string' ? topics : isTopicList(topics) ? topics[0]! : topics.prefix
  const prefix = `{ prefix: '${topic.slice(0, -1)}' }`
  const remedy = {
    lists: `To select topics by their beginning, pass ${prefix}. If you mean a topic with this name, pass ['${topic}']`,
    prefixes: `To select topics by their beginning, pass ${prefix}`,
    names: `Make this call for each topic; topics(${prefix}) lists them`,
  }[typeof topics === 'string' ? accepted : 'prefixes']
  return new GoetheError(
    'GOETHE_TOPIC_NOT_FOUND',
    `There is no topic '${topic}', and a '*' in a name is no wildcard. ${remedy}`,
    { details: { topic } },
  )
}
