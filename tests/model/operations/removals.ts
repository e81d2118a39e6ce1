/** Trims, retention and redactions. The history checks their effects. */
import {
  type EventQuery,
  type Retention,
  type TopicSelector,
  type TrimResult,
  isGoetheError,
} from '@goethe/core'
import { check } from '../check.js'
import { deadLetterTopic, types } from '../choices.js'
import { compare } from '../history/answers.js'
import { mayFollowKey } from '../history/keys.js'
import { type Span, isBefore, mayBeBefore, never, overlap } from '../history/span.js'
import { type StoredEvent, selects } from '../history/stored-event.js'
import { isInOldStart, msOf } from '../history/times.js'
import { type Round, type World, orCode } from '../world.js'
import { judgeExistence } from './catalog.js'
import type { Keepers } from './keepers.js'
import { loadAll } from './reads.js'

const promise = 'Removals do what they say'

/** A trim takes a time that is so far ahead of the clock. */
const aheadMsMax = 60_000
const dayMs = 86_400_000

/** All cursors and consumers with a hold. */
export interface Holders extends Pick<Keepers, 'mayHold' | 'cameDuring'> {
  mustHold(event: StoredEvent, call: Span, isByBytes?: boolean): boolean
}

interface Trim {
  readonly topic: string
  readonly span: Span
  readonly round: Round
  readonly covers: (how: 'may' | 'must', event: StoredEvent) => boolean
  result?: TrimResult
}

export class Removals {
  /** What each topic may have as its retention. */
  readonly #retentions = new Map<string, Retention[]>()
  readonly #trims: Trim[] = []
  /** The last round that has enforced the retentions. */
  #enforcedIn: Round | undefined

  constructor(
    private readonly world: World,
    private readonly holders: Holders,
  ) {}

  mayHaveRetention(topic: string): boolean {
    return this.#retentions.has(topic)
  }

  async trim(topic = this.#trimmedTopic(), beforeId?: bigint): Promise<void> {
    const { world, holders } = this
    const { random, history, round } = world
    const letters = history.of(deadLetterTopic)
    // A dead letter must stay until the history has it.
    const before =
      topic === deadLetterTopic
        ? random.pick(letters).id + 1n
        : (beforeId ?? this.#somePlace(topic))
    const span = world.begin('trim', { topic, before })
    const covers: Trim['covers'] = (how, event) =>
      event.topic === topic &&
      (before instanceof Date ? isInOldStart(how, event, before, span) : compare(event, before) < 0)
    const isCovered = (event: StoredEvent): boolean => covers('may', event)
    const trim: Trim = { topic, span, round, covers }
    this.#trims.push(trim)
    let isRefused = false
    history.removals.push({
      span,
      mayReach: (event) => !isRefused && isCovered(event) && !holders.mustHold(event, span),
      mustReach: (event) => {
        const { result } = trim
        if (!covers('must', event)) return false
        // A trim that ends among damaged events leaves them all.
        const mayStop = result?.heldBy !== undefined || round.isDamaged
        return result !== undefined && (!mayStop || event.sequence <= result.throughSequence)
      },
    })
    const isAwaitedByClose = world.log === world.way.embedded && !round.hasFault
    const call = world.log.trim(topic, { before }).catch((error: Error) => {
      const isCutOff =
        isAwaitedByClose && !round.hasOtherDirectory && isGoetheError(error, 'GOETHE_CLOSED')
      check('A refusal has a reason', !isCutOff, 'closing has not waited for the trim', span)
      const isFuture = before instanceof Date && error.message.includes('future')
      const isBeyond = typeof before === 'number' && error.message.includes('is beyond the end')
      if (!isFuture && !isBeyond) throw error
      return undefined
    })
    const answer = await world.end(span, orCode(call, 'GOETHE_TOPIC_NOT_FOUND'))
    // The log refuses a future time before it looks for the topic.
    if (answer !== undefined || !(before instanceof Date))
      round.judges.push(() => judgeExistence(history, topic, typeof answer !== 'string', span))
    if (typeof answer === 'string') return
    if (before instanceof Date) this.#judgeFuture(before, span, answer === undefined)
    if (answer === undefined) {
      // A client repeats a call whose response was lost, and the topic may be a new one by then.
      isRefused = !round.hasFault
      return
    }
    trim.result = answer
    world.situations.note(
      'a hold stops a trim that has begun',
      holders.cameDuring(answer.heldBy, span),
    )
    round.judges.push(() => {
      this.#judgeBesideOthers(trim, answer)
      if (history.mayBeDeleted(topic, span)) return
      const isLeft = (event: StoredEvent): boolean =>
        event.timeMs! < Number(before) &&
        event.mustBeIn({ topics: topic }, span) &&
        !isCovered(event)
      world.situations.note(
        'a trim by time leaves old events behind a younger one',
        before instanceof Date && history.of(topic).some(isLeft),
      )
      if (before instanceof Date) this.#judgeOldestLeft(trim, before, answer)
      const { count, heldBy } = answer
      const gone = history.of(topic).filter(({ removed }) => overlap(removed, span))
      const covered = gone.filter(isCovered)
      const isAlone =
        round.callers === 1 &&
        !round.hasFault &&
        gone.every(({ removed }) => removed.begun === span.begun && removed.ended === span.ended)
      check(promise, isAlone ? count === gone.length : count <= covered.length, answer, 'for', gone)
      const mayBeHeld = topic === deadLetterTopic || holders.mayHold(topic)
      check(promise, heldBy === undefined || mayBeHeld, answer, 'but no cursor holds')
    })
  }

  /** Previews a trim, and carries it out as the console does. */
  async previewTrim(): Promise<void> {
    const { world } = this
    const { history, round } = world
    const topic = world.choose.topic()
    const before = world.choose.time()
    const span = world.begin('previewRemoval', { topic, before })
    const call = world.log.previewRemoval(topic, { before }).catch((error: Error) => {
      if (!(before instanceof Date && error.message.includes('future'))) throw error
      return undefined
    })
    const preview = await world.end(span, orCode(call, 'GOETHE_TOPIC_NOT_FOUND'))
    if (typeof preview !== 'object') return
    await this.trim(topic, preview.beforeId)
    round.judges.push(() => {
      if (round.callers > 1 || round.hasFault || round.isDamaged) return
      const wanted = history.of(topic).filter(({ id }) => id < preview.beforeId)
      const least = wanted.filter((event) => event.mustBeIn({ topics: topic }, span))
      const most = wanted.filter((event) => event.mayBeIn({ topics: topic }, span))
      const { count, earliestTime, latestTime } = preview
      check(promise, least.length <= count && count <= most.length, preview, 'for', most)
      const outside = least.find(({ timeMs }) => timeMs! < +earliestTime! || timeMs! > +latestTime!)
      check(promise, outside === undefined, preview, 'leaves out the time of', outside)
    })
  }

  /** Changes the retention of some topics, and enforces that of all. */
  async retain(topics = [this.world.choose.topic()]): Promise<void> {
    const { world, holders } = this
    const { history, round } = world
    const settled = await Promise.allSettled(topics.map((topic) => this.#setRetention(topic)))
    const changes = settled.map((one) => {
      if (one.status === 'rejected') throw one.reason
      return one.value
    })
    const { upkeep } = world
    if (changes.length === 0 || upkeep === undefined) return

    this.#enforcedIn = round
    const span = world.begin('enforceRetention')
    const retentions = new Map(this.#retentions)
    const newer = (event: StoredEvent) => history.of(event.topic).filter(({ id }) => id > event.id)
    history.removals.push({
      span,
      mayReach: (event) =>
        (retentions.get(event.topic) ?? []).some((one) => {
          if (holders.mustHold(event, span, one.bytes !== undefined)) return false
          const kept = newer(event).filter(({ stored }) => mayBeBefore(stored, span))
          return mayExceed(one, event, kept, world.latestTime)
        }),
      mustReach: (event) =>
        // A log that closes leaves the rest for later.
        !world.round.isInterrupted &&
        changes.some(
          ({ topic, retention, set }) =>
            event.topic === topic &&
            !holders.mayHold(topic) &&
            !mayFollowKey(history, event, span) &&
            !history.mayBeDeleted(topic, { ...span, begun: set.begun }) &&
            newer(event).filter(({ stored }) => isBefore(stored, span)).length >=
              (retention?.count ?? Infinity),
        ),
    })
    await world.end(span, upkeep.enforceRetention())
    round.judges.push(() => {
      const gone = history.events.filter(({ removed }) => removed.begun === span.begun)
      const trimmed = new Set(gone.map(({ topic }) => topic))
      world.situations.note('retention trims several topics', trimmed.size > 1)
    })
  }

  async redact(): Promise<void> {
    const { world } = this
    const { random, choose } = world
    const topics = choose.topics()
    const match = random.chance(0.8)
      ? { tags: [choose.tag('person')] }
      : { types: [random.pick(types)] }
    // The redaction must also clear the events that a load has cached.
    const reloads = !world.without.includes('reload') && random.chance(0.8)
    const loaded = reloads ? choose.topicNames.filter((topic) => selects(topics, topic)) : []
    for (const topic of loaded) await loadAll(world, topic, match)
    await this.redactMatching(topics, match)
    await Promise.all(
      loaded.map((topic) => world.attempt('load', () => loadAll(world, topic, match))),
    )
  }

  async redactMatching(topics: TopicSelector, match: EventQuery): Promise<void> {
    const { world } = this
    const { history, round } = world
    const { keptTags } = history
    const options = { match, reason: 'asked', keepTags: keptTags }
    const span = world.begin('redact', { topics, ...options })
    history.redactions.push({
      span,
      mayReach: (event) => event.isOf({ topics, match }),
      mustReach: () => true,
    })
    const { count } = await world.end(span, world.log.redact(topics, options))
    round.judges.push(() => {
      if (round.callers > 1 || round.hasFault) return
      // A dead letter of a redacted event has the text of its error, which the call removes.
      const hasError = ({ originals, redacted, stored }: StoredEvent): boolean =>
        mayBeBefore(redacted, stored) && originals.at(-1)?.isOf({ topics, match }, true) === true
      const own = history.events.filter(
        (event) =>
          (overlap(event.redacted, span) || hasError(event)) && !isBefore(event.removed, span),
      )
      // A dead letter of this round may have come after the call, or without its content.
      const certain = own.filter(
        ({ stored, redacted, removed }) =>
          isBefore(stored, span) && redacted.begun === span.begun && !mayBeBefore(removed, span),
      )
      // The call also counts the scheduled events that it removes.
      const most = own.length + history.scheduled.filter(({ state }) => state !== 'over').length
      check(promise, certain.length <= count && count <= most, span, count, { certain, own })
    })
  }

  #somePlace(topic: string): bigint | Date | number {
    const { random, choose, times, hasTimes } = this.world
    if (hasTimes && random.chance(0.25)) return times.ofQuestion()
    return random.pick([choose.time(), choose.sequence(topic)])
  }

  #trimmedTopic(): string {
    const { random, choose, history } = this.world
    const hasLetters = history.of(deadLetterTopic).length > 0
    return hasLetters && random.chance(0.3) ? deadLetterTopic : choose.topic()
  }

  #judgeFuture(before: Date, span: Span, isRefused: boolean): void {
    const [low, high] = this.world.clockSince(span.begun) ?? [-Infinity, Infinity]
    const isRight = isRefused ? +before > low : +before <= high + aheadMsMax
    check('A refusal has a reason', isRight, 'a trim', span, { before, isRefused, low, high })
  }

  #judgeOldestLeft({ topic, span, round }: Trim, before: Date, result: TrimResult): void {
    if (result.heldBy !== undefined || round.isDamaged) return
    const leftMs = result.oldestLeft?.getTime()
    const events = this.world.history.of(topic)
    const older = events.find(
      (event) => event.mustBeIn({ topics: topic }, span) && event.timeMs! < (leftMs ?? +before),
    )
    check(promise, older === undefined, result, 'does not tell of', older)
    const isOfEvent = events.some(
      (event) => event.mayBeIn({ topics: topic }, span) && (event.timeMs ?? leftMs) === leftMs,
    )
    check(promise, leftMs === undefined || (isOfEvent && leftMs < +before), result, 'for', before)
  }

  /** Trims that share a step must each get their own result, and no event may count twice. */
  #judgeBesideOthers(trim: Trim, { throughSequence, heldBy }: TrimResult): void {
    const { history, situations, way } = this.world
    const { topic, span, round } = trim
    const all = this.#trims.filter((one) => one.round === round && one.topic === topic)
    const others = all.filter((one) => one !== trim && overlap(one.span, span))
    situations.note('two trims of one topic overlap', others.length > 0)
    const deletions = history.deletionsOf(topic, span)
    situations.note('a trim and a deletion of one topic overlap', deletions.length > 0)
    const since = { ...never, begun: all[0]!.span.begun }
    if (round.hasFault || history.deletionsOf(topic, since).length > 0) return

    const ofTopic = history.of(topic)
    const events = ofTopic.slice(ofTopic.findLastIndex(({ sequence }) => sequence === 1))
    const mustCount = (event: StoredEvent): boolean =>
      way.reordersResponses
        ? isBefore(event.removed, span) ||
          (trim.covers('must', event) && heldBy === undefined && isBefore(event.stored, span))
        : event.removed.ended <= span.ended
    const least = events.findLast(mustCount)?.sequence ?? 0
    const most = events.findLast(({ removed }) => mayBeBefore(removed, span))?.sequence ?? 0
    const isRight = least <= throughSequence && throughSequence <= most
    check(promise, isRight, topic, span, { throughSequence, least, most })
    if (this.#enforcedIn === round) return
    const gone = events.filter(({ removed }) => overlap(removed, since))
    // A deletion before the first trim may have removed events, even if its condition has then kept the topic.
    const ofTrims = gone.filter(({ removed }) => removed.begun >= since.begun)
    const counted = all.reduce((sum, { result }) => sum + (result?.count ?? 0), 0)
    check(
      promise,
      ofTrims.length <= counted && counted <= gone.length,
      topic,
      all.map(({ result }) => result),
      'for',
      gone,
    )
  }

  async #setRetention(topic: string) {
    const { world } = this
    const { random } = world
    const count = random.int(1, 12)
    const retention = random.pick<Retention | null>([
      { count },
      { count },
      { bytes: count * 50 },
      { ageMs: world.hasTimes && count > 8 ? count * dayMs : 30_000 },
      null,
    ])
    const own = retention === null ? [] : [retention]
    this.#retentions.set(topic, [...(this.#retentions.get(topic) ?? []), ...own])
    const set = world.begin('setRetention', { topic, retention })
    const earlier = world.history.ages.filter((age) => age.topic === topic)
    const ageMs = retention?.ageMs
    // The members of a cluster have the clock of the machine.
    const latestMs = (): number => (world.way.members ? Date.now() : msOf(world.latestTime))
    const span = { begun: set.begun, ended: Infinity }
    if (ageMs !== undefined)
      world.history.ages.push({ topic, span, floorMs: () => latestMs() - ageMs + 1 })
    await world.end(set, world.log.setRetention(topic, retention))
    for (const age of earlier) age.span.ended = Math.min(age.span.ended, set.ended)
    this.#retentions.set(topic, own)
    return { topic, retention, set }
  }
}

function mayExceed(
  { count = Infinity, bytes = Infinity, ageMs = Infinity }: Retention,
  event: StoredEvent,
  newer: readonly StoredEvent[],
  now: bigint,
): boolean {
  const newerBytes = newer.reduce((sum, { content }) => sum + content.payload.length, 0)
  // The age counts from the time, but an event stays for a day after its arrival, or for the age if that is shorter.
  const isOld =
    msOf(now) - (event.timeMs ?? 0) >= ageMs &&
    Number(now - event.id) >= Math.min(ageMs, dayMs) * 1e6
  return newer.length >= count || newerBytes >= bytes || isOld
}
