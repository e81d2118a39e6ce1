/** A read model that lists the events that were applied to it. Any other fold follows from that list. */
import {
  type EventLog,
  type EventLogApi,
  type LogEvent,
  type ProjectionDescription,
  isGoetheError,
} from '@goethe/core'
import { type LevelTransaction, Projection, levelStore } from '@goethe/projections'
import { steadyLevel } from '../../../packages/core/tests-support/unsteady-level.js'
import { check } from '../check.js'
import { judgeCount, judgeRead } from '../history/answers.js'
import { type Span, isBefore, mayBeBefore } from '../history/span.js'
import { type Selection, selects } from '../history/stored-event.js'
import { type Round, type World, orCode } from '../world.js'
import { lazyReporter } from './appends.js'

const promise = 'Exactly once in a database'
/** Errors often quote the data. */
class Failure extends Error {}
/** How a projection says that it lacks events. */
const gap = 'GOETHE_EVENT_NOT_FOUND'

class ReadModel {
  hasReportedGap = false
  /** The first call that brought it up to date. */
  built: Span | undefined
  readonly store = levelStore(steadyLevel(), 'list')
  /** All events that `apply` got. The store lists the indexes of those that count. */
  readonly #offered: LogEvent[] = []

  constructor(readonly createdAt: number) {}

  async apply(events: readonly LogEvent[], transaction: LevelTransaction): Promise<void> {
    const indexes = events.map((event) => this.#offered.push(event) - 1)
    transaction.put('list', [...((await transaction.get<number[]>('list')) ?? []), ...indexes])
  }

  async events(): Promise<LogEvent[]> {
    return ((await this.store.get<number[]>('list')) ?? []).map((at) => this.#offered[at]!)
  }
}

export class Projections {
  readonly #selection: Selection
  #model: ReadModel | undefined
  readonly #runs: { readonly span: Span; readonly round: Round }[] = []
  /** True once the listed lag may count events that lack the tags of the query. */
  #mayIgnoreTags = false

  constructor(private readonly world: World) {
    const { choose } = world
    const match = choose.maybe(0.4, () => choose.query())
    this.#selection = { topics: choose.readTopics(), match, withoutCopies: true }
  }

  /** An export has only hashes of tags. PostgreSQL needs the next report to count by them, and that may be late. */
  noteRestore(): void {
    const hasTags = [this.#selection.match ?? []].flat().some(({ tags }) => tags !== undefined)
    this.#mayIgnoreTags = hasTags && this.world.way.openCopy !== undefined
  }

  /** Starts an instance that runs until the round ends. Some of its transactions fail. */
  start(): void {
    const { world } = this
    const model = (this.#model ??= new ReadModel(world.now()))
    const projection = this.#open(world.log, model, 0.2)
    const span = world.begin('run projection', this.#selection)
    this.#runs.push({ span, round: world.round })
    const running = world.attempt('projection', () =>
      world.end(span, orCode(projection.run(), gap)),
    )
    world.round.stops.push(() => Promise.all([projection.close(), running]))
  }

  async catchUp(): Promise<void> {
    const { world } = this
    const model = (this.#model ??= new ReadModel(world.now()))
    await using projection = this.#open(world.log, model, 0)
    const span = world.begin('catch up', this.#selection)
    const call = async () => {
      await projection.catchUp()
      return {
        events: await model.events(),
        lag: await projection.lag(),
        lagMs: await projection.lagMs(),
        listed: world.without.includes('reports') ? [] : await world.log.projections(),
      }
    }
    const answer = await world.end(span, orCode(call(), gap))
    if (answer === gap) return this.#noteGap(model)
    model.built ??= span
    world.round.judges.push(() => this.#judgeList(answer.listed, span))
    world.round.judges.push(() =>
      this.#judge(model, answer.events, answer.lag + answer.lagMs, span),
    )
  }

  /** Catches up to an id: with the read model that others use too, or with a new one that only this call fills. */
  async catchUpTo(): Promise<void> {
    const { world } = this
    const shared = world.random.chance(0.5) && this.#model?.built ? this.#model : undefined
    const model = shared ?? new ReadModel(world.now())
    const lastId = world.choose.id()
    await using projection = this.#open(world.log, model, 0)
    const span = world.begin('catch up to', lastId, this.#selection)
    const call = projection.catchUp({ upTo: { lastId } }).then(() => model.events())
    const events = await world.end(span, orCode(call, gap))
    if (events === gap) return this.#noteGap(model)
    model.built ??= span
    const isBeyond = events.some(({ id }) => id > lastId)
    check(promise, model === shared || !isBeyond, span, 'has applied an event after', lastId)
    world.round.judges.push(() => this.#judge(model, events, 0, span, lastId))
  }

  /** Runs the read model on a log that was restored from an earlier backup, and may lack its last event. */
  async tryOn(restored: EventLog): Promise<void> {
    const model = this.#model
    const last = (await model?.events())?.at(-1)
    if (last === undefined || last.id <= restored.status().lastId) return
    await using projection = this.#open(restored, model!, 0)
    const answer = await orCode(projection.catchUp(), gap)
    check('Unhandled work never counts as done', answer === gap, 'a read model is ahead of its log')
  }

  #judge(
    model: ReadModel,
    events: readonly LogEvent[],
    lag: number,
    span: Span,
    upTo?: bigint,
  ): void {
    const { history } = this.world
    const selection = this.#selection
    const life = { ...span, begun: model.createdAt }
    judgeRead(promise, history, { ...selection, limit: events.length }, events, life)
    const left = history.events.filter(({ id }) => !events.some((applied) => applied.id === id))
    for (const event of left) {
      if (upTo !== undefined && event.id > upTo) break
      check(promise, !event.mustBeIn(selection, span), span, 'has not applied', event)
      const isMissed =
        isBefore(model.built!, event.stored) &&
        isBefore(event.stored, span) &&
        event.isOf(selection, mayBeBefore(event.redacted, span))
      check(
        'Unhandled work never counts as done',
        !isMissed || model.hasReportedGap,
        span,
        'passes',
        event,
      )
    }
    const mayLag = left.some((event) => event.mayBeIn(selection, span))
    check('Counts equal the events', lag === 0 || mayLag, 'the projection lags', span)
  }

  /** Reports may be late, but the lag must fit the position that the list names. */
  #judgeList(all: readonly ProjectionDescription[], span: Span): void {
    const { history } = this.world
    const listed = all.filter(({ name }) => name !== lazyReporter)
    check('Counts equal the events', listed.length <= 1, 'one projection is listed twice', span)
    // Without a query, a projection has to pass dead letters too.
    const selection = { ...this.#selection, withoutCopies: this.#selection.match !== undefined }
    // After a fault, the log may not have heard that an instance has stopped.
    const mayRun = this.#runs.some(
      ({ span: run, round }) =>
        mayBeBefore(run, span) && (round === this.world.round || round.hasFault),
    )
    for (const { lastId, lag, isLagPartial, isRunning } of listed) {
      check('Counts equal the events', !isRunning || mayRun, 'a stopped projection runs', span)
      const ahead = history.events.filter(({ id }) => id > lastId)
      if (!isLagPartial && !this.#mayIgnoreTags)
        judgeCount('the listed lag', lag, ahead, selection, span)
    }
  }

  /** Checks that events were removed. The next instance builds a new read model. */
  #noteGap(model: ReadModel): void {
    const { history, round } = this.world
    model.hasReportedGap = true
    if (this.#model === model) this.#model = undefined
    round.judges.push(() => {
      const hasReason = history.events.some(({ topic, removed }) => {
        return selects(this.#selection.topics, topic) && removed.begun < Infinity
      })
      check('A refusal has a reason', hasReason, 'a projection reports a gap')
    })
  }

  #open(log: EventLogApi, model: ReadModel, failures: number): Projection<LevelTransaction> {
    const { world } = this
    const apply = async (events: readonly LogEvent[], transaction: LevelTransaction) => {
      await model.apply(events, transaction)
      await world.pause(0.3)
      if (world.random.chance(failures)) throw new Failure(events[0]!.text())
    }
    return new Projection(log, this.#selection.topics, {
      store: model.store,
      // So trims leave gaps, which the projection must report.
      hold: false,
      match: this.#selection.match,
      clock: world.clock,
      retryDelayMs: 0,
      apply,
      applyRedacted: apply,
      onError: (error, { attempts }) => {
        if (isGoetheError(error, gap)) this.#noteGap(model)
        // Without attempts it is a warning.
        if (!(error instanceof Failure) && attempts > 0) throw error
      },
    })
  }
}
