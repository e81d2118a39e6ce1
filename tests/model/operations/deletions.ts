/** Deleted topics, with and without conditions. The history checks their effects. */
import type { DeleteTopicOptions } from '@goethe/core'
import { check } from '../check.js'
import type { Deletion } from '../history/history.js'
import { type Span, isBefore, mayBeBefore, overlap } from '../history/span.js'
import type { StoredEvent } from '../history/stored-event.js'
import { type World, orCode } from '../world.js'
import { judgeExistence } from './catalog.js'
import type { Holders, Removals } from './removals.js'

const promise = 'Removals do what they say'

export class Deletions {
  constructor(
    private readonly world: World,
    private readonly holders: Holders,
    private readonly removals: Pick<Removals, 'mayHaveRetention'>,
  ) {}

  async delete(topic = this.world.choose.topic()): Promise<void> {
    const { world, holders } = this
    const { history, round, way } = world
    const knownIds = this.#knownIds(topic)
    const options = this.#options(knownIds)
    const { lastId, ifUnused = false } = options ?? {}
    const span = world.begin('deleteTopic', { topic, ...options })
    const deletion: Deletion = { topic, span, isDone: false, isRefused: false, ifUnused }
    history.deletions.push(deletion)
    // A later event was acknowledged before the call, so that may remove nothing at all.
    const isOutdated = lastId !== undefined && knownIds.some((id) => id > lastId)
    const mayReach = (event: StoredEvent): boolean =>
      event.topic === topic && !isOutdated && event.id <= (lastId ?? event.id)
    // A deletion with a condition may stop between two steps.
    const mustReach = (): boolean => options === undefined || deletion.isDone
    history.removals.push({
      span,
      mayReach: (event) => mayReach(event) && !(ifUnused && holders.mustHold(event, span)),
      mustReach,
    })
    // Dead letters of its events stay, but redacted.
    history.redactions.push({ span, mayReach, mustReach })

    const refusals = options === undefined ? [] : (['GOETHE_CONFLICT'] as const)
    const call = orCode(
      world.log.deleteTopic(topic, options),
      'GOETHE_TOPIC_NOT_FOUND',
      ...refusals,
    )
    const answer = await world.end(span, call)
    const mayBeRepeated = round.hasFault && way.log !== way.embedded && !way.repeatsCalls
    if (answer === 'GOETHE_CONFLICT') {
      // The first attempt of a repeated call may have succeeded.
      deletion.isRefused = !mayBeRepeated
      round.judges.push(() => this.#judgeRefusal(deletion, lastId))
      return
    }
    const isDone = (deletion.isDone = answer === undefined)
    // A client that repeats the call takes a missing topic for the work of its first attempt.
    if (isDone && mayBeRepeated) return
    // The call also deletes a retention that waits for its topic.
    if (!isDone || !this.removals.mayHaveRetention(topic))
      round.judges.push(() => judgeExistence(history, topic, isDone, span))
    if (!isDone) return
    check(promise, !isOutdated, span, 'deletes', topic, 'behind', lastId)
    world.situations.note('a deletion with lastId succeeds', lastId !== undefined)
    world.situations.note('a deletion with ifUnused succeeds', ifUnused)
  }

  /** Mostly names the last event that the caller knows of. */
  #options(knownIds: readonly bigint[]): DeleteTopicOptions | undefined {
    const { random } = this.world
    if (!hasDeleteConditions(this.world) || random.chance(0.4)) return undefined
    const latest = knownIds.reduce((one, other) => (one > other ? one : other), 0n)
    const lastId = random.chance(0.8) ? latest : (random.pick(knownIds) ?? 0n)
    return random.pick([{ lastId }, { ifUnused: true }, { lastId, ifUnused: true }])
  }

  /** The ids of a topic's events that earlier rounds or receipts have shown. */
  #knownIds(topic: string): bigint[] {
    const { history } = this.world
    const receipts = history.appends
      .flatMap(({ outcome }) => (typeof outcome === 'string' ? [] : outcome))
      .filter((receipt) => receipt.topic === topic && !receipt.repeated)
    return [...history.of(topic).map(({ id }) => id), ...receipts.map(({ lastId }) => lastId)]
  }

  #judgeRefusal(deletion: Deletion, lastId: bigint | undefined): void {
    const { history, round, situations } = this.world
    const { topic, span, ifUnused } = deletion
    // The reason may be an append that was not stored after all.
    if (round.hasFault) return
    const mayBeHeld = ifUnused && this.holders.mayHold(topic)
    const mayBeOutdated = lastId !== undefined && !this.#staysLast(topic, lastId, span)
    check('A refusal has a reason', mayBeHeld || mayBeOutdated, deletion, { lastId })
    situations.note('a deletion with ifUnused meets a hold', !mayBeOutdated)
    situations.note(
      'a deletion with lastId meets a new event',
      !mayBeHeld && history.of(topic).some(({ stored }) => overlap(stored, span)),
    )
  }

  /** True if an event is the last one of its topic throughout a call. */
  #staysLast(topic: string, id: bigint, call: Span): boolean {
    const { history } = this.world
    const last = history.of(topic).findLast(({ stored }) => mayBeBefore(stored, call))
    if (last?.id !== id || !isBefore(last.stored, call)) return false
    return !history.mayBeDeleted(topic, { ...call, begun: last.stored.begun })
  }
}

/** An earlier release lacks them. */
export function hasDeleteConditions({ without }: World): boolean {
  return !without.includes('deleteConditions')
}
