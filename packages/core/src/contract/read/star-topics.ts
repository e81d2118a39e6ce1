/**
 * Catches topic names in which a program has used '*' as a wildcard.
 *
 * The command line and the grants take 'order-*' for a prefix. The API takes it for one topic, so a call would find and
 * change nothing. The call therefore rejects if no topic has that name, but some topic fits it as a pattern. If all its
 * names end with '*', a call that would wait or change something rejects in an empty log too. A list of one name is not
 * checked.
 *
 * The log or client that the program calls makes the check. A list of one topic does not survive the wire, so a server
 * passes the topics of reads, cursors and holds through `literally`. So does all code that knows that it has a name.
 */
import type { ConsistencyOptions, EventReader, ReadTopics } from '../api/read-api.js'
import { isOverSeveral } from '../arguments/cursor-topics.js'
import { isLetterTopic, sourceOf } from '../arguments/letter-names.js'
import { isTopicList } from '../arguments/position.js'
import { GoetheError, isGoetheError } from '../errors.js'

export interface StarLog {
  describe(topic: string, options: ConsistencyOptions): Promise<unknown>
  scheduled(
    topic: string,
    options: ConsistencyOptions & { limit: number },
  ): Promise<readonly unknown[]>
  topics(options: { prefix: string; limit: number }): Promise<string[]>
}

/**
 * What a call accepts beside a name, for the advice in the error: a prefix or a list, only a prefix, or nothing else.
 */
type Accepted = 'lists' | 'prefixes' | 'names'

/** So many topics with the pattern's beginning are compared with it. */
const comparedTopicsMax = 1000

/** The same topics, in a form that is not checked. */
export function literally(topics: ReadTopics): ReadTopics {
  return hasStar(topics) ? [topics] : topics
}

/** Undefined unless the topics look like a pattern. */
export function starCheckOf(
  log: StarLog,
  topics: ReadTopics,
  accepted: Accepted = 'lists',
): StarCheck | undefined {
  return isPattern(topics)
    ? new StarCheck(log, topics, accepted, isPlainPattern(topics))
    : undefined
}

/**
 * For a look-up or a condition, for which a missing topic is an ordinary case. It rejects only if some topic fits the
 * pattern, and returns undefined unless the topics look like one.
 */
export function checkLookUp(
  log: StarLog,
  topics: ReadTopics | undefined,
  accepted: Accepted = 'prefixes',
): Promise<void> | undefined {
  if (topics === undefined || !isPattern(topics)) return undefined
  return new StarCheck(log, topics, accepted, false).run()
}

/** Checks the topics of a look-up while it runs. */
export function withLookUpCheck<Result>(
  log: StarLog,
  topics: ReadTopics | undefined,
  result: Promise<Result>,
  accepted?: Accepted,
): Promise<Result> {
  const checking = checkLookUp(log, topics, accepted)
  return checking ? Promise.all([result, checking]).then(([value]) => value) : result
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

/**
 * Returns a reader whose results wait for the check. `read` gets a list of one topic as a bare name, so that sequences
 * remain valid positions.
 */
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
  /** True if the call rejects even if no topic fits the pattern. */
  readonly #isStrict: boolean
  #hasPassed = false
  #running: Promise<void> | undefined

  constructor(log: StarLog, topics: ReadTopics, accepted: Accepted, isStrict: boolean) {
    this.#isStrict = isStrict
    this.#log = log
    this.#topics = topics
    this.#accepted = accepted
  }

  /** Rejects with GOETHE_TOPIC_NOT_FOUND. Returns undefined once the check has passed. */
  run(): Promise<void> | undefined {
    if (this.#hasPassed) return undefined
    return (this.#running ??= this.#findMistake().then((name) => {
      this.#running = undefined
      if (name !== undefined)
        throw starError(name, typeof this.#topics === 'string' ? this.#accepted : 'prefixes')
      this.#hasPassed = true
    }))
  }

  /** Finds nothing if the log cannot tell, as for a caller who may not read the topic. The call reports its own errors. */
  async #findMistake(): Promise<string | undefined> {
    const topics = this.#topics
    const isPrefix = typeof topics !== 'string' && !isTopicList(topics)
    const names = isPrefix ? [topics.prefix] : [topics].flat().filter(hasStar)
    const lacking = await Promise.all(
      names.map((name) => (isPrefix ? this.#lacksPrefix(name) : this.#lacks(name))),
    )
    if (this.#isStrict && lacking.every(Boolean)) return names[0]
    for (const [at, name] of names.entries())
      if (lacking[at] && (await this.#hasFitting(isPrefix ? `${name}*` : name))) return name
    return undefined
  }

  async #hasFitting(pattern: string): Promise<boolean> {
    // A topic that has a star in its name may have no dead letters yet.
    if (isLetterTopic(pattern))
      return (await this.#lacks(sourceOf(pattern))) && this.#hasFitting(sourceOf(pattern))
    const parts = pattern.split('*')
    return this.#log.topics({ prefix: parts[0]!, limit: comparedTopicsMax }).then(
      // A program that has such names means its stars as they are.
      (found) => found.some((name) => fits(name, parts)) && !found.some(hasStar),
      () => false,
    )
  }

  #lacksPrefix(prefix: string): Promise<boolean> {
    return this.#log.topics({ prefix, limit: 1 }).then(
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

function hasStar(topics: ReadTopics): topics is string {
  return typeof topics === 'string' && topics.includes('*') && !isOverSeveral(topics)
}

export function isPattern(topics: ReadTopics): boolean {
  if (typeof topics === 'string') return hasStar(topics)
  if (isTopicList(topics)) return topics.length > 1 && topics.some(hasStar)
  return typeof topics?.prefix === 'string' && topics.prefix.includes('*')
}

function isPlainPattern(topics: ReadTopics): boolean {
  const names =
    typeof topics === 'string' || isTopicList(topics) ? [topics].flat() : [topics.prefix]
  return names.every((name) => typeof name === 'string' && name.endsWith('*'))
}

/** Whether a name consists of these parts, with any text between them. It must begin with the first part. */
function fits(name: string, parts: readonly string[]): boolean {
  let end = 0
  for (const part of parts.slice(0, -1)) {
    const at = name.indexOf(part, end)
    if (at < 0) return false
    end = at + part.length
  }
  return name.slice(end).endsWith(parts.at(-1)!)
}

function withoutList(topics: ReadTopics): ReadTopics {
  return isTopicList(topics) && topics.length === 1 ? topics[0]! : topics
}

function starError(topic: string, accepted: Accepted): GoetheError {
  const prefix = `{ prefix: '${topic.slice(0, topic.indexOf('*'))}' }`
  const remedy = {
    lists: `To select topics by their beginning, pass ${prefix}. If you mean a topic with this name, pass ['${topic}']`,
    prefixes: `To select topics by their beginning, pass ${prefix}`,
    names: `Make this call for each topic; topics(${prefix}) lists them`,
  }[accepted]
  return new GoetheError(
    'GOETHE_TOPIC_NOT_FOUND',
    `There is no topic '${topic}', and a '*' in a name is no wildcard. ${remedy}`,
    { details: { topic } },
  )
}
