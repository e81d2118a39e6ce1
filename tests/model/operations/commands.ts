// Not by its name, because the clone of `--checkout` may have no `decide`.
import * as core from '@goethe/core'
import type { AppendOptions, DecisionLog, LogEvent } from '@goethe/core'
import { check } from '../check.js'
import { type Question, judgeRead } from '../history/answers.js'
import type { History } from '../history/history.js'
import { usesOfKey } from '../history/keys.js'
import type { Span } from '../history/span.js'
import { type Content, type StoredEvent, selects } from '../history/stored-event.js'
import type { World } from '../world.js'
import { append } from './appends.js'
import type { Removals } from './removals.js'

const promise = 'Decisions miss no event'

/** What the commands of one world share, so that they find kept states, also after a crash. */
interface Program {
  readonly log: DecisionLog
  /** A state has places in this list, because a kept one cannot have events. */
  readonly events: LogEvent[]
  last?: { topic: string; question: Question; snapshot?: core.Snapshot<number[]> }
}

/** False for an earlier release, which lacks the option `skipTrimmed`, and refuses no command. */
const isStrict =
  'fold' in core &&
  (await core
    .fold(undefined as never, 'a', { skipTrimmed: true } as never)
    .catch(({ message }: Error) => !message.includes('skipTrimmed'))) === true

const programs = new WeakMap<World, Program>()

/** Calls `decide` and `fold` several times at once. The state of each is the list of its events. */
export async function runCommands(world: World, removals: Removals): Promise<void> {
  const { random, choose } = world
  const program: Program = programs.get(world) ?? { log: judgedLog(world), events: [] }
  programs.set(world, program)
  if (program.last === undefined || random.chance(0.3)) {
    const topic = choose.topic()
    const topics = choose.maybe(0.4, () => choose.topics()) ?? topic
    program.last = { topic, question: { topics, match: choose.maybe(0.8, () => choose.query()) } }
  }
  const calls = Array.from({ length: random.int(1, 3) }, () =>
    world.attempt('command', () => runCommand(world, removals, program)),
  )
  await Promise.all(calls)
}

async function runCommand(
  world: World,
  removals: Removals,
  { log, events: folded, last }: Program,
): Promise<void> {
  const { topic, question, snapshot } = last!
  const canFold = 'fold' in core
  const eventsAt = (places: number[]) => places.map((at) => folded[at]!)
  const { random, choose, history, round } = world
  const appends = random.chance(0.6)
  // If a receipt is lost and its events are redacted, nobody can tell that they were stored.
  let isDisturbed = world.log === world.way.embedded && !round.isDamaged && random.chance(0.4)
  const span = world.begin('command', topic, question, { appends })
  // A condition does not see removals that a follower lacks. A decision to append nothing must see them.
  if (appends) await world.way.catchUp?.()
  const options = {
    in: question.topics,
    match: question.match,
    initial: (): number[] => [],
    evolve: (places: number[], event: LogEvent) => [...places, folded.push(event) - 1],
    ...(canFold && random.pick([{}, { cache: 'events' }, { snapshot }])),
    ...(isStrict && { skipTrimmed: true }),
    // No real time may decide what a seed does.
    timeoutMs: 2 ** 31,
  }
  // Neither the state nor the condition counts dead letters of events in the same topics.
  const facts = { ...question, withoutCopies: true }
  if (canFold && !appends && random.chance(0.5)) {
    const { state } = (last!.snapshot = await world.end(span, core.fold(log, topic, options)))
    round.judges.push(() => judgeRead(promise, history, facts, eventsAt(state), span))
    return
  }
  // An event must not fit the query of a command that does not read its topic.
  const contentFor = (target: string): Content => {
    const content = choose.content()
    const mayFit = question.match !== undefined && !selects(question.topics, target)
    return mayFit ? { payload: content.payload } : content
  }
  // Plain appends use the first key too.
  const hasKey = canFold && !world.without.includes('keys') && random.chance(0.3)
  const key = hasKey && { idempotencyKey: random.pick(['k', 'm', `n${history.lastId}`]) }
  // The history tells appends apart by their fingerprints, and knows no queries.
  const fingerprint = hasKey && isStrict && { fingerprint: 'command' }
  const result = await world.end(
    span,
    core
      .decide(log, topic, { ...key, ...fingerprint, ...options }, async (places) => {
        const events = eventsAt(places)
        await world.pause()
        if (isDisturbed && events.length > 0) {
          isDisturbed = false
          await disturb(world, removals, random.pick([events.at(-1)!, random.pick(events)]))
        }
        if (!appends) return []
        if (!canFold || random.chance(hasKey ? 0.5 : 0.8)) return [contentFor(topic)]
        const [own, other] = [contentFor(topic), choose.topic()]
        return { events: [own], others: [{ topic: other, events: [contentFor(other)] }] }
      })
      .catch((error: core.GoetheError) => {
        if (error.details?.idempotencyKey === undefined) throw error
        return undefined
      }),
  )
  if (result === undefined) {
    round.judges.push(() => {
      const uses = key ? usesOfKey(history, topic, key.idempotencyKey) : []
      const isOfAppend = uses.some(({ entry }) => !entry.fingerprint?.startsWith('goethe:decide'))
      check('Retries are safe', isOfAppend || round.hasFault, span, key, 'was refused')
    })
    return
  }
  const { state: decided, receipt, repeated } = result
  round.judges.push(() => {
    if (key && !round.hasFault)
      judgeKey(history, { topic, ...key }, repeated ? receipt : undefined, span)
    // The state of a repetition may be older or newer than its receipt.
    if (repeated) return
    const state = eventsAt(decided)
    judgeRead(promise, history, facts, state, span)
    if (receipt === undefined) return
    const own = state.find((event) => event.topic === topic)
    const topicOf = (id: bigint) => firstOfTopic(history.events.find((event) => event.id === id))
    const [readIn, storedIn] = [own && topicOf(own.id), topicOf(receipt.firstId)]
    const isKept = !readIn || !storedIn || readIn === storedIn
    check(promise, isKept, receipt, 'rests on a deleted topic with', readIn)
    const lastId = state.at(-1)?.id ?? 0n
    const missed = history.events.find((event) => {
      return event.id > lastId && event.id < receipt.firstId && event.staysIn(facts, span)
    })
    check(promise, missed === undefined, receipt, 'was decided without', missed)
  })
}

/** Checks that a repetition has the receipt of its key, and that no other command had a used key. */
function judgeKey(
  history: History,
  { topic, idempotencyKey }: { topic: string; idempotencyKey: string },
  repeated: core.Receipt | undefined,
  span: Span,
): void {
  const uses = usesOfKey(history, topic, idempotencyKey)
  // A receipt without events says that only those of `others` are left.
  const isRight = repeated?.count
    ? uses.some(({ first, last }) => first.id === repeated.firstId && last.id === repeated.lastId)
    : !uses.some(({ last }) => last.mustBeIn({ topics: topic }, span))
  check('Retries are safe', isRight, span, idempotencyKey, 'got', repeated)
}

/** Redacts an event that a decision has read, and appends others like it. */
async function disturb(world: World, removals: Removals, event: LogEvent): Promise<void> {
  const { random, choose } = world
  const { topic, type, tags } = event
  if (!choose.topicNames.includes(topic)) return
  const person = tags.find((tag) => tag.startsWith('person:'))
  if (person !== undefined && !world.without.includes('redact'))
    await removals.redactMatching(topic, { tags: [person] })
  const payloads = Array.from({ length: random.int(1, 3) }, () => {
    return { payload: choose.content().payload, ...(type && { type }), tags: [...tags] }
  })
  await append(world, [{ topic, payloads }])
}

/** The first event since the topic was made, if the history knows the event. */
function firstOfTopic(event: StoredEvent | undefined): StoredEvent | undefined {
  while (event?.previous !== undefined) event = event.previous
  return event
}

/** The history learns of each attempt, and judges it as any other append. */
function judgedLog(world: World): DecisionLog {
  const appendAll = async (
    entries: readonly (core.AppendEntry & core.IdempotencyOptions)[],
  ): Promise<core.Receipt[]> => {
    const parts = entries.map(
      ({ topic, payloads, expect, unless, idempotencyKey, fingerprint }) => {
        const key = idempotencyKey !== undefined && { idempotencyKey, fingerprint }
        return { topic, payloads: payloads as Content[], expect, unless, ...key }
      },
    )
    const answer = await append(world, parts, {
      onError(error) {
        throw error
      },
    })
    if (typeof answer === 'string')
      throw new core.GoetheError(answer, 'The append of a command failed')
    return answer
  }
  return {
    read: (topics, options) => world.log.read(topics, options),
    history: (options) => world.log.history(options),
    append: async (topic, payloads, options?: AppendOptions) =>
      (payloads as Content[]).length === 0
        ? world.log.append(topic, [], options)
        : (await appendAll([{ topic, payloads, ...options }]))[0]!,
    appendAll: ([own, ...others], options) => appendAll([{ ...own!, ...options }, ...others]),
  }
}
