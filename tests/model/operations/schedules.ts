/**
 * Scheduled events. The log may append them only while callers run, so that the history can take in a round.
 * Those of `laterTopic` never become due, so that topic can be deleted at any time.
 */
import type { NewEvent, ScheduleOptions, WaitingEvent } from '@goethe/core'
import { check, checkEqual } from '../check.js'
import type { History } from '../history/history.js'
import {
  type ScheduleCall,
  type ScheduledEvent,
  dueTopic,
  recurringTopic,
} from '../history/scheduled-event.js'
import { type Span, isBefore, mayBeBefore } from '../history/span.js'
import { type Selection, StoredEvent } from '../history/stored-event.js'
import { type World, orCode } from '../world.js'
import { append, entryFor } from './appends.js'
import { hasDeleteConditions } from './deletions.js'
import { Recurrences } from './recurrences.js'
import { inTransaction, usesTransaction } from './transactions.js'

const promise = 'Scheduled events come once'
const laterTopic = 'later'
const farAway = new Date('2400-01-01')
const linearizable = { consistency: 'linearizable' } as const

/** A log, or a transaction. */
interface Scheduler<Result> {
  schedule(topic: string, event: NewEvent, options: ScheduleOptions): Promise<Result>
  unschedule(topic: string, key: string): Promise<Result>
}

export class Schedules {
  readonly #calls: ScheduleCall[] = []
  readonly recurrences: Recurrences

  constructor(private readonly world: World) {
    this.recurrences = new Recurrences(world)
  }

  /** Lets the log append due events while the callers of a round work. */
  async during(work: () => Promise<unknown>): Promise<void> {
    const { world } = this
    const round = { begun: world.now(), ended: Infinity }
    world.holdsScheduled = false
    await work().finally(() => (world.holdsScheduled = true))
    if (world.history.scheduled.length === 0 && !this.recurrences.isUsed) return
    // This waits for a commit of due events that has begun.
    await world.attempt('unschedule', () => world.log.unschedule(dueTopic, 'none'))
    await world.way.settle?.()
    const { latestTime } = world
    world.round.judges.push(
      () => this.#judgeRound(round, latestTime),
      () => this.recurrences.judge(),
    )
  }

  /** Schedules or unschedules, alone or within an append that may be refused. */
  async change(topic = this.world.random.chance(0.8) ? dueTopic : laterTopic): Promise<void> {
    const { world } = this
    const { random, choose, log } = world
    const name = { topic, key: `k:${random.int(1, 6)}` }
    const planned = random.chance(0.8) ? this.#plan(name) : undefined
    const options = planned && { key: name.key, at: planned.at, unless: planned.unless }
    const register = (span: Span, tookEffect: ScheduleCall['tookEffect']): ScheduleCall => {
      const call = this.#note(
        span,
        tookEffect,
        (one) => one.topic === topic && one.key === name.key,
      )
      if (planned) world.history.scheduled.push(Object.assign(planned, { call }))
      return call
    }
    if (random.chance(0.5)) {
      const span = world.begin('schedule', name, options)
      let tookEffect: boolean | undefined
      const call = register(span, () => tookEffect)
      const send = <Result>(to: Scheduler<Result>): Promise<Result> =>
        planned
          ? to.schedule(name.topic, planned.content, options!)
          : to.unschedule(name.topic, name.key)
      const sent: Promise<unknown> = usesTransaction(world)
        ? inTransaction(world, async (within) => [await send(within)])
        : send(log)
      tookEffect = (await world.end(span, orCode(sent, 'GOETHE_ABORTED'))) !== 'GOETHE_ABORTED'
      if (tookEffect) call.latestTime = world.latestTime
      return
    }
    const entry = entryFor(world, choose.topic(), random.chance(0.25))
    if (planned) entry.schedule = [{ ...name, ...options, event: planned.content }]
    else entry.unschedule = [name]
    const appending = append(world, [entry], { mayUseTransaction: true })
    const own = world.history.appends.at(-1)!
    const call = register(own.span, () => own.firstEvents.length > 0)
    await appending
    if (typeof own.outcome !== 'string') call.latestTime = world.latestTime
  }

  async deleteTopic(): Promise<void> {
    const { world } = this
    if (hasDeleteConditions(world) && world.random.chance(0.5)) {
      const rival = () => (world.round.mayLoseAnswers ? undefined : this.change(laterTopic))
      const deleting = world.pause(0.7).then(() => this.#deleteIfUnused())
      await Promise.all([world.attempt('schedule', rival), world.attempt('delete', () => deleting)])
      return
    }
    const span = world.begin('deleteTopic', { topic: laterTopic })
    let isDone: true | undefined
    this.#note(
      span,
      () => isDone,
      ({ topic }) => topic === laterTopic,
    )
    await world.end(span, orCode(world.log.deleteTopic(laterTopic), 'GOETHE_TOPIC_NOT_FOUND'))
    isDone = true
  }

  async list(): Promise<void> {
    const { world } = this
    const topics = world.random.pick(['*', dueTopic, laterTopic])
    const candidates = (): ScheduledEvent[] =>
      world.history.scheduled.filter(({ topic }) => topics === '*' || topics === topic)
    let latestTime = 0n
    const list = () => world.log.scheduled(topics).finally(() => (latestTime = world.latestTime))
    await world.ask(['scheduled', topics], list, (listed, span) => {
      const found = this.#find(listed, candidates())
      for (const event of candidates()) {
        if (found.includes(event)) {
          check(promise, !this.#mustBeRemoved(event, span), event, 'is listed at', span)
        } else if (event.call.tookEffect() && isBefore(event.call.span, span)) {
          check(
            promise,
            isDue(event, latestTime) || this.#mayBeRemoved(event, span),
            event,
            'is missing at',
            span,
          )
        }
      }
    })
  }

  async appendDue(): Promise<void> {
    const { world } = this
    const { upkeep } = world
    if (upkeep === undefined) return
    const span = world.begin('appendDue')
    const before = { now: world.clock.now(), setBack: world.latestTime - world.clock.now() }
    await world.end(span, upkeep.appendDue())
    const waiting = await upkeep.scheduled(dueTopic)
    if (world.round.isInterrupted || world.latestTime - world.clock.now() !== before.setBack) return
    for (const event of this.#find(waiting, world.history.scheduled)) {
      check(
        promise,
        !isBefore(event.call.span, span) || !isDue(event, before.now),
        event,
        'is overdue',
      )
    }
  }

  /** Waits until the log has dealt with all events that can become due. */
  async finish(): Promise<void> {
    const { world } = this
    const times = world.history.scheduled.flatMap(({ topic, at }) =>
      topic === dueTopic ? at.getTime() : [],
    )
    if (times.length === 0) return
    world.clock.advance(Math.max(0, Math.max(...times) - Number(world.clock.now() / 1_000_000n)))
    await world.until(
      'no event is due',
      async () => (await world.log.scheduled(dueTopic, linearizable)).length === 0,
    )
  }

  /** This call may remove no scheduled event, so the end of the round would miss any that it takes. */
  async #deleteIfUnused(): Promise<void> {
    const { world } = this
    const { history, round } = world
    const span = world.begin('deleteTopic', { topic: laterTopic, ifUnused: true })
    const call = world.log.deleteTopic(laterTopic, { ifUnused: true })
    const answer = await world.end(span, orCode(call, 'GOETHE_TOPIC_NOT_FOUND', 'GOETHE_CONFLICT'))
    round.judges.push(() => {
      const own = history.scheduled.filter(({ topic }) => topic === laterTopic)
      if (answer === 'GOETHE_CONFLICT') {
        const mayWait = own.some(
          (event) => mayBeBefore(event.call.span, span) && !this.#mustBeRemoved(event, span),
        )
        check('A refusal has a reason', mayWait, span, 'meets no scheduled event')
        return world.situations.note('a deletion with ifUnused meets a scheduled event')
      }
      const waiting = own.find(
        (event) =>
          event.call.tookEffect() &&
          isBefore(event.call.span, span) &&
          !this.#mayBeRemoved(event, span),
      )
      check('Removals do what they say', waiting === undefined, span, 'overlooks', waiting)
    })
  }

  #plan(name: { topic: string; key: string }): Omit<ScheduledEvent, 'call'> {
    const { random, choose, history, clock, way } = this.world
    const nowMs = Number(clock.now() / 1_000_000n)
    // The members of a cluster agree on the time of their machine, which the seed does not move.
    const atMs = way.members
      ? Math.min(nowMs, Date.now()) - random.int(0, 5000)
      : nowMs + random.pick([-5000, 0, 5, 5, 50, 900, 50_000, 3_000_000])
    const content = { ...choose.content(), type: `Due${history.scheduled.length}` }
    const unless = choose.maybe(0.4, () => {
      return {
        match: choose.query(),
        in: choose.readTopics(),
        after: random.pick([0n, history.lastId]),
      }
    })
    const at = name.topic === dueTopic ? new Date(atMs) : farAway
    return { ...name, content, at, unless, state: 'new' }
  }

  #note(
    span: Span,
    tookEffect: ScheduleCall['tookEffect'],
    removes: ScheduleCall['removes'],
  ): ScheduleCall {
    const call = { span, tookEffect, removes }
    this.#calls.push(call)
    return call
  }

  /** The events of a list, which must be in order and as they were scheduled. */
  #find(all: readonly WaitingEvent[], candidates: readonly ScheduledEvent[]): ScheduledEvent[] {
    const listed = all.filter(({ topic }) => topic !== recurringTopic)
    return listed.map((one, index) => {
      const event = candidates.find(({ content }) => content.type === one.type)
      check(promise, event !== undefined, 'nobody scheduled', one)
      const { topic, key, at, content } = event
      checkEqual(
        promise,
        event,
        [one.topic, one.key, one.at, one.text()],
        [topic, key, at, content.payload],
      )
      check(promise, index === 0 || listed[index - 1]!.at <= at, event, 'is listed out of order')
      return event
    })
  }

  async #judgeRound(round: Span, latestTime: bigint): Promise<void> {
    const { history, log } = this.world
    const span = this.world.begin('list the scheduled events')
    const waiting = this.#find(await log.scheduled('*', linearizable), history.scheduled)
    for (const event of history.scheduled) {
      const { call, state, appended } = event
      const isWaiting = waiting.includes(event)
      const isNew = appended !== undefined && state !== 'over'
      if (isWaiting || isNew) check(promise, call.tookEffect() !== false, event, 'was refused')
      if (isWaiting) {
        const isOver =
          state === 'over' || appended !== undefined || this.#mustBeRemoved(event, span)
        check(promise, !isOver, event, 'still waits')
      } else if (isNew) {
        check(promise, isDue(event, latestTime), event, 'is early')
        this.#judgeAppended(event, appended, round)
      } else if (state === 'waiting' || (state === 'new' && call.tookEffect())) {
        const mayBeDropped =
          isDue(event, latestTime) &&
          preventing(history, event).some((one) =>
            one.mayBeIn(forbidden(event), { ...round, ended: span.begun }),
          )
        check(promise, mayBeDropped || this.#mayBeRemoved(event, span), event, 'is lost')
      }
    }
    for (const event of history.scheduled)
      event.state = waiting.includes(event) ? 'waiting' : 'over'
  }

  #judgeAppended(event: ScheduledEvent, appended: StoredEvent, round: Span): void {
    const { history } = this.world
    check(promise, appended.id >= timeOf(event), appended, 'has an id before', event.at)
    for (const call of this.#removers(event)) {
      const wasEarly = call.latestTime !== undefined && !isDue(event, call.latestTime)
      const isCertain = wasEarly && call.tookEffect() && isBefore(event.call.span, call.span)
      check(promise, !isCertain, appended, 'was removed by', call.span)
    }
    if (
      this.#redactions(event).some(
        ({ span }) => isBefore(event.call.span, span) && span.ended < Infinity,
      )
    )
      check(
        'Erasure is finished',
        appended.redacted.begun < Infinity,
        appended,
        'has escaped a redaction',
      )
    for (const one of preventing(history, event)) {
      const forbids =
        one.id < appended.id &&
        one.staysIn({ ...forbidden(event), withoutCopies: true }, appended.stored)
      check('A condition is true at its place', !forbids, appended, 'stands behind', one)
    }
    for (const other of history.scheduled) {
      if (other.appended === undefined || other.appended.id < appended.id) continue
      const wasKnown =
        isBefore(other.call.span, round) || isBefore(other.call.span, event.call.span)
      check(promise, !wasKnown || other.at >= event.at, appended, 'overtakes', other.appended)
    }
  }

  #removers(event: ScheduledEvent): ScheduleCall[] {
    return this.#calls.filter(
      (call) => call !== event.call && call.tookEffect() !== false && call.removes(event),
    )
  }

  #redactions({ topic, content, call }: ScheduledEvent): History['redactions'] {
    const asStored = new StoredEvent({ topic, id: 0n, sequence: 0 }, content, call.span)
    return this.world.history.redactions.filter((change) => change.mayReach(asStored))
  }

  /** A trim drops an event before its time if its condition finds an event. */
  #mayBePrevented(event: ScheduledEvent, before: Span): boolean {
    const { history } = this.world
    if (!history.hadRemovals && history.removals.length === 0) return false
    const since = { ...before, begun: event.call.span.begun }
    return preventing(history, event).some((one) => one.mayBeIn(forbidden(event), since))
  }

  #mayBeRemoved(event: ScheduledEvent, before: Span): boolean {
    if (this.#mayBePrevented(event, before)) return true
    return [...this.#removers(event), ...this.#redactions(event)].some(
      ({ span }) => mayBeBefore(event.call.span, span) && mayBeBefore(span, before),
    )
  }

  #mustBeRemoved(event: ScheduledEvent, before: Span): boolean {
    const certain = this.#removers(event).filter((call) => call.tookEffect())
    return [...certain, ...this.#redactions(event)].some(
      ({ span }) => isBefore(event.call.span, span) && isBefore(span, before),
    )
  }
}

function timeOf({ at }: ScheduledEvent): bigint {
  return BigInt(at.getTime()) * 1_000_000n
}

function isDue(event: ScheduledEvent, time: bigint): boolean {
  return timeOf(event) <= time
}

function forbidden({ unless }: ScheduledEvent): Selection {
  return { topics: unless!.in!, match: unless!.match }
}

function preventing(history: History, { unless }: ScheduledEvent): StoredEvent[] {
  return unless ? history.events.filter(({ id }) => id > unless.after!) : []
}
