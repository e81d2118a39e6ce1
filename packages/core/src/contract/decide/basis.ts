/**
 * Folds the state for `decide` and `fold`, and builds the condition that no newer event matches.
 *
 * A trim, a redaction or a deletion may overtake a read, or take events of a state that was folded earlier. There are
 * two ways to notice that. The log's *version* of some topics is a token that changes with each removal, so a state is
 * right if the version is the same before and after its reads. If the version differs or the log has none, the *head*
 * decides: the state's first events, up to the first one of each of its topics. Trims take only the start of a topic,
 * so if a new read finds the same head, no trim has taken an event of the state.
 *
 * The state's *place* records how far it has read, with its head and its version. The *own topic* is the one to which
 * the decision appends. In a place, `lastId` is the state's last event, `ownId` its last one in the own topic, and
 * `throughId` the id up to which nothing is left to read. The `Tally` has the state and its place.
 *
 * A call begins with `load`, or with `resume` if it has a cache or a snapshot. `catchUp` adds newer events, and
 * `confirm` compares the state with the leader's log. If events of the state may be gone, they fold all again.
 *
 * The *feed* is how an embedded log reports removals, and its *mark* is a moment in that feed. A *sample* serves to
 * check that the cached state of a definition is safe to reuse. `eachEvent` resolves to true if its read was *short*
 * enough to hold at once.
 */
import type { AppendOptions } from '../api/append-api.js'
import type { DecidedWrite, FoldLog, FoldOptions, FoldResult } from '../api/decision-api.js'
import { clockOf } from '../api/engine-facts.js'
import type { LogEvent } from '../api/log-event.js'
import type { Consistency, EventReader, ReadTopics, TimeInput } from '../api/read-api.js'
import { checkReadable } from '../arguments/awaited-log.js'
import { type CheckedQuery, checkQuery } from '../arguments/event-query.js'
import { checksItselfKey, needsAllKey } from '../api/wrapper-keys.js'
import { exactTime } from '../arguments/exact-position.js'
import { pointOfText } from '../arguments/history-point.js'
import { unitMistake } from '../arguments/id-unit.js'
import { type CheckedTopics, checkReadTopics, readsTopic } from '../arguments/position.js'
import type { Clock } from '../clock.js'
import { type ArgumentError, GoetheError } from '../errors.js'
import { type Place as TimeKey, placeOfTime } from '../time/places.js'
import { overtakenReadsMax } from '../tuning.js'
import type { Reader } from '../read/reader.js'
import type { RemovalFeed } from '../read/range-source.js'
import { completenessOf, namedTopics } from '../history/completeness.js'
import { knownRetentions, limitedHistory, trimmedHistory } from './blind-commands.js'
import { Sample } from './cache-samples.js'
import { eachEvent } from './each-event.js'
import { KeptStates, isErasedAfter } from './kept-states.js'
import { type OwnOptions, ownOptions } from './own-options.js'
import { type FoldPlace, placeOf, positionOf } from './place.js'
import { copyState } from './state-copy.js'
import { type Start, Tally } from './tally.js'
import type { Definition } from './trial-fold.js'
import { keyOfQuery } from './turn-keys.js'
import { type Version, changeBetween, hasRedactions, hasTrims, versionOf } from './version.js'
import { literally } from '../read/star-topics.js'

/** These reads do not reject at a gap, because this file checks for removals itself. */
const unchecked = { [checksItselfKey]: true }

export class Basis<State> {
  readonly options: OwnOptions<State>
  readonly topics: ReadTopics
  readonly selector: CheckedTopics
  /** Undefined if all events match. */
  readonly query: CheckedQuery | undefined
  readonly definition: Definition<State>
  /** Identifies the topics and the query. */
  readonly key: string
  /** True if the state has everything that was acknowledged before the call began. */
  isCurrent = false
  snapshotDropped: FoldResult<State>['snapshotDropped']
  readonly #log: FoldLog
  readonly #topic: string
  readonly #topicsToRead: ReadTopics
  readonly #readsMax: number
  /** `until` as a sort key in the order of time. */
  readonly #end: TimeKey | undefined
  readonly #firstReader: EventReader
  /** An embedded log tells of removals without a call. */
  readonly #feed: RemovalFeed | undefined
  /** The feed's mark before the first read, or before the last version. */
  #mark = 0
  #wantsSample = false
  /** True if the state must have the first event of each topic. With a query, nothing tells what a trim has removed. */
  readonly #needsAll: boolean
  /** The topics that must have no retention, because the state has a query. */
  readonly #topicsWithoutRetention: readonly string[]
  /** The reason to refuse the state that the last version has given. */
  #incompleteError: GoetheError | ArgumentError | undefined
  /** True while a decision resumes its state. Its append or `confirm` then checks the retention of its own topic. */
  #defersOwnRetention = false
  #unexplainedConflicts = 0
  #tally!: Tally<State>
  #snapshotHead: Pick<FoldPlace, 'headCount' | 'headId'> | undefined

  /**
   * Throws ArgumentError for wrong topics, a wrong query or a wrong signal. Reads nothing yet. `createsTopic` says that
   * the caller appends to `topic`, so that this is a name even if it ends with '*'.
   */
  constructor(
    log: FoldLog,
    topic: string,
    options: FoldOptions<State>,
    readsMax: number,
    createsTopic = false,
  ) {
    checkReadable(log)
    const { match, signal, in: topics = topic } = options
    const toRead = (given: ReadTopics): ReadTopics =>
      createsTopic && given === topic ? literally(topic) : given
    this.#firstReader = log.read(toRead(topics), { match, signal, ...unchecked })
    this.options = ownOptions(options)
    this.topics = this.options.in ?? topic
    this.#topicsToRead = toRead(this.topics)
    this.#log = log
    this.#topic = topic
    this.definition = options
    this.#readsMax = readsMax
    this.#end = options.until === undefined ? undefined : endOf(log, options.until, options.clock)
    this.#feed = feedOf(this.#firstReader)
    this.selector = this.topics === topic ? { type: 'topic', topic } : checkReadTopics(this.topics)
    this.key = keyOfQuery(this.topics, options.match)
    this.query = checkQuery(this.options.match)
    this.#needsAll = this.query === undefined && !this.options.skipTrimmed
    this.#topicsWithoutRetention =
      this.query === undefined || this.options.skipTrimmed ? [] : namedTopics(this.selector, topic)
  }

  /** Throws the error of `evolve`. */
  get state(): State {
    return this.#tally.state
  }

  /** The last event that was read. */
  get last(): LogEvent | undefined {
    return this.#tally.last
  }

  /** The reason to refuse the state, if it may lack events; see `completeness.ts`. */
  get trimmedError(): GoetheError | ArgumentError | undefined {
    if (!this.#needsAll) return this.#incompleteError
    const { trimmedTopic } = this.#tally
    if (trimmedTopic !== undefined) return trimmedHistory([trimmedTopic])
    // One such conflict may come from an event whose topic was deleted right after it.
    if (this.#unexplainedConflicts > 1 && this.#expectsEmpty) return trimmedHistory([this.#topic])
    return this.#hasTrimmedCopies ? undefined : this.#incompleteError
  }

  /**
   * True if a trim has taken dead letters, which the state skips anyway. The log names only one trimmed topic, which
   * may be theirs. So only the events themselves can then tell of a real loss.
   */
  get #hasTrimmedCopies(): boolean {
    return this.selector.type === 'prefix' && this.#tally.hasTrimmedCopies
  }

  /** Asks the log whether the state may lack events, and updates `trimmedError`. */
  async askIfComplete(): Promise<void> {
    await this.#ask(undefined, true)
  }

  /** Call it if the log has refused a write although the state was right. Its topic then has only trimmed events. */
  noteUnexplainedConflict(): void {
    if (this.#expectsEmpty) this.#unexplainedConflicts++
  }

  /** No read tells a new topic from one that has lost all its events, so the condition of the write does. */
  get #expectsEmpty(): boolean {
    const { ownId } = this.#tally.place
    return this.#needsAll && ownId === 0n && readsTopic(this.selector, this.#topic)
  }

  get position(): string {
    return positionOf(this.#tally.place, this.#placeKey)
  }

  /** Makes a state without a version, from the nearest member of a cluster. That is the fastest way for few events. */
  async load(): Promise<void> {
    const reader = this.#firstReader
    const remote = this.#feed ? undefined : KeptStates.of(this.#log, undefined, this.options.clock)
    this.#mark = this.#feed?.mark() ?? 0
    const isShort =
      !remote?.isLong(this.key) && (await eachEvent(reader, this.#begin(), remote !== undefined))
    // Without a version, `confirm` would have to read a long history twice.
    if (remote !== undefined && !isShort) {
      await this.#foldAll()
      remote.noteCount(this.key, this.#tally.place.count)
      return
    }
    const asking = this.#asksBeforeAppend(reader) ? this.askIfComplete() : undefined
    let isWhole = this.#isWhole(reader, isShort)
    if (!isWhole) [isWhole] = await Promise.all([this.#hasHead(reader), asking])
    else if (asking !== undefined) await asking
    // The read above counts as the first attempt.
    if (!isWhole) await this.#foldAll(2)
  }

  /**
   * Whether to ask the log for trims and retentions before the append. Usually the append's condition `needsAll` makes
   * the log check them. But it may not arrive: at release 0.14, or at a program's own log, whose readers lack `mayBeTorn`.
   */
  #asksBeforeAppend(reader: EventReader): boolean {
    if (this.#lacksOtherTopic) return true
    if (this.#feed !== undefined || !this.#appendNeedsAll) return false
    return (
      reader.mayBeTorn === undefined ||
      knownRetentions(this.#log, this.#topicsWithoutRetention).length > 0
    )
  }

  /**
   * Whether the append must ask the log to refuse it if the state may lack trimmed events. Without a query, the events
   * and `expect` already show a trim of the own topic.
   */
  get #appendNeedsAll(): boolean {
    if (!this.#needsAll) return this.#topicsWithoutRetention.length > 0
    return this.selector.type === 'prefix' && !this.#hasTrimmedCopies
  }

  /** True if the state has no event of a named topic on which the write has no condition that shows a trim. */
  get #lacksOtherTopic(): boolean {
    const { selector } = this
    if (!this.#needsAll || selector.type === 'prefix' || this.topics === this.#topic) return false
    const topics = selector.type === 'list' ? selector.topics : [selector.topic]
    return topics.some((topic) => topic !== this.#topic && !this.#tally.hasBegun(topic))
  }

  /**
   * Makes a state with a version. It begins with the cached state or the snapshot, if the log still has their events.
   */
  async resume(consistency: Consistency): Promise<void> {
    const { cache, snapshot, clock } = this.options
    const place = snapshot && placeOf(snapshot.position, this.#placeKey)
    const states = cache === undefined ? undefined : KeptStates.of(this.#log, this.#feed, clock)
    const name = `${cache}\u0000${this.#needsAll}\u0000${this.#placeKey}`
    const key = states?.keyOf(this.#log, this.definition, name) ?? ''
    const erasure = states?.lastErasure
    this.#snapshotHead = place && { headCount: place.headCount, headId: place.headId }
    const sample = states?.samples.compare(key, cache!, this.definition)
    const isSafe = states?.samples.isSafe(cache!) === true
    this.#wantsSample = isSafe && states.samples.wants(cache!)
    const kept = isSafe ? states.get<State>(key) : undefined
    const start = kept ?? (place && { state: copyState(snapshot.state).state, place })
    if (start !== undefined) this.#begin(start, sample)
    this.#defersOwnRetention = this.#versionLacksOwnRetention && consistency === 'local'
    if (start?.place.version === undefined || !(await this.#advance(consistency))) {
      states?.delete(key)
      await this.#foldAll()
    } else if (kept !== undefined && (await this.#lacksSnapshotHead())) {
      // An earlier call has folded the kept state after the removal.
      this.snapshotDropped = 'eventsGone'
    }
    // A decision then meets the events that come during its callback, whether a state was kept or not.
    if (this.#tally.place.version !== undefined || this.#defersOwnRetention) this.isCurrent = false
    this.#defersOwnRetention = false
    // An erasure may have come after the last version.
    const isLate =
      this.#feed?.hasSince(this.#mark, this.selector) ?? isErasedAfter(erasure, this.selector)
    states?.set(
      key,
      this.selector,
      this.#tally,
      this.#tally.place.version !== undefined &&
        !isLate &&
        isSafe &&
        !this.trimmedError &&
        !this.#hasTrimmedCopies,
    )
    // The kept state lacks later events, so its sample must lack them too.
    this.#tally.sample = undefined
  }

  /** Adds the events after the last one, as far as the nearest member has them. Resolves to false if none came. */
  async catchUp(): Promise<boolean> {
    const { count, version } = this.#tally.place
    const isRight = await (version === undefined ? this.#extend('local') : this.#advance('local'))
    if (!isRight) await this.#foldAll()
    return !isRight || this.#tally.place.count > count
  }

  /** Compares the state with what the leader has, and corrects it. Resolves to false if it was right. */
  async confirm(): Promise<boolean> {
    const { place, redactedCount } = this.#tally
    const { count, lastId, version } = place
    const asked = version || this.#feed ? undefined : await this.#version(undefined, false)
    const isRight = version
      ? await this.#advance('linearizable')
      : await (asked ? this.#confirmByEnds(asked) : this.#confirmByFeed())
    if (!isRight) await this.#foldAll(1, asked)
    const now = this.#tally
    if (asked) {
      // The head of several topics may have nearly all events.
      const readTwice = hasRedactions(asked) ? now.place.count : now.place.headCount
      KeptStates.of(this.#log, undefined, this.options.clock).noteCount(this.key, readTwice)
    }
    if (isRight) return place.count > count
    const isSame = now.place.count === count && now.place.lastId === lastId
    return version !== undefined || !isSame || now.redactedCount !== redactedCount
  }

  /** Options with which the log refuses a write if the state is out of date. */
  appendOptions({ schedule, unschedule }: DecidedWrite): AppendOptions {
    const { match, signal } = this.options
    const { count, lastId, ownId } = this.#tally.place
    const after = count === 0 ? undefined : lastId
    if (match === undefined && this.topics === this.#topic && after !== undefined) {
      return { expect: after, schedule, unschedule, signal }
    }
    const isEmpty = this.#expectsEmpty
    if (isEmpty && this.topics === this.#topic)
      return { expect: 'empty', schedule, unschedule, signal }
    // `unless` sees only events that exist. It would let a deleted topic begin again with its old state.
    const expect = isEmpty ? 'empty' : ownId === 0n ? undefined : 'exists'
    const topics = this.options.in
    const unless = this.#appendNeedsAll
      ? { match, in: topics, after, [needsAllKey]: true }
      : { match, in: topics, after }
    return { expect, unless, schedule, unschedule, signal }
  }

  /** Folds all events from a linearizable read, and begins again until it has lost none. */
  async #foldAll(firstRead = 1, asked?: Version): Promise<void> {
    for (let reads = firstRead; reads <= this.#readsMax; reads++, asked = undefined) {
      this.#begin().place.version = asked ?? (await this.#version(undefined, false))
      if (!(await this.#advance('linearizable', reads))) continue
      if (this.#snapshotHead !== undefined)
        this.snapshotDropped = (await this.#lacksSnapshotHead()) ? 'eventsGone' : 'unconfirmed'
      return
    }
    throw new GoetheError(
      'GOETHE_CONFLICT',
      `Events were removed each time the state for topic '${this.#topic}' was loaded ` +
        `(attemptsMax is ${this.#readsMax}); nothing was appended. Retry after the removals`,
      { details: { topic: this.#topic } },
    )
  }

  /**
   * Adds the newer events. Resolves to false if the state may have an event that is gone. `fullReads` counts the
   * attempts of `foldAll`, and is 0 for an earlier state.
   */
  async #advance(consistency: Consistency, fullReads = 0): Promise<boolean> {
    const tally = this.#tally
    const { place } = tally
    for (let reads = 1; ; reads++, consistency = 'linearizable') {
      const before = place.version
      await eachEvent(this.#readNewer(consistency), tally)
      if (consistency === 'linearizable') this.#noteCurrent()
      const now = before && (await this.#version(before))
      // 'trim' means that topics may have lost their first events, 'any' that there may also be redactions, and
      // 'history' that the log is another one. A missing version gives 'any'.
      const change = changeBetween(before, now)
      // A redaction during the call leaves a state that serves this call, but no later one.
      place.version = change === 'any' ? undefined : now
      if (change === 'none') return true
      if (change === 'history' || (change === 'any' && fullReads === 0)) return false
      const headId = await this.#headIdNow('linearizable')
      if (headId !== place.headId) {
        place.version = undefined
        // A topic with steady trims loses its first event before each check. The sequences prove that none was skipped.
        return (
          fullReads > 1 &&
          reads === 1 &&
          tally.isConsecutive &&
          headId > place.headId &&
          headId <= place.lastId
        )
      }
      // The read may lack both a trimmed event and the new one that replaces it, so another one follows.
      if (reads < (now === undefined ? 2 : overtakenReadsMax)) continue
      if (change === 'trim') place.version = { point: now!.point, removals: before!.removals }
      return true
    }
  }

  /**
   * A linearizable read has all events up to the version before it. A member that has a later event also has the
   * removals of that version, so the next read may be local.
   */
  #noteCurrent(): void {
    const { place } = this.#tally
    const lastId = pointOfText(place.version?.point ?? '')?.lastId ?? 0n
    if (lastId > place.throughId) place.throughId = lastId
    this.isCurrent = true
  }

  /** As `advance`, for the state of `load` on an embedded log. */
  async #confirmByFeed(): Promise<boolean> {
    const feed = this.#feed
    if (feed === undefined || this.isCurrent) return false
    const mark = this.#mark
    await eachEvent(this.#readNewer('linearizable'), this.#tally)
    if (!feed.isSettled) await feed.settle()
    if (this.#needsVersion) await this.#version()
    this.isCurrent = true
    return !feed.hasSince(mark, this.selector)
  }

  /** True if only a version can tell whether the state lacks trimmed events. */
  get #needsVersion(): boolean {
    if (!this.#needsAll) return this.#topicsWithoutRetention.length > 0
    return this.selector.type !== 'topic' || this.#tally.place.count === 0
  }

  /**
   * As `advance`, for the state of `load` on a client. Only a redaction changes events between the head and the last
   * one. Nothing tells whether the member that was read had that redaction.
   */
  async #confirmByEnds(before: Version): Promise<boolean> {
    const { count, headCount } = this.#tally.place
    if (count <= headCount + 1 || hasRedactions(before)) return false
    if (!(await this.#extend('linearizable'))) return false
    // The head does not show a trim of a topic of which the state has no event.
    return (this.isCurrent =
      this.selector.type === 'topic' ||
      changeBetween(before, await this.#version(before)) === 'none')
  }

  /** As `advance`, for a state without a version. The read must begin with known events. */
  async #extend(consistency: Consistency): Promise<boolean> {
    const tally = this.#tally
    const { lastId, ownId } = tally.place
    // Later events of other topics must not hide that the decision's own topic was deleted.
    const missing = new Set([ownId, lastId].filter((id) => id > 0n))
    const reader = this.#read(consistency, ownId || lastId || undefined)
    const isShort = await eachEvent(reader, {
      add(event) {
        if (missing.size === 0) tally.add(event)
        else missing.delete(event.id)
      },
    })
    if (missing.size > 0) return false
    return (consistency === 'local' && this.#isWhole(reader, isShort)) || this.#hasHead(reader)
  }

  /** True if no removal has left a gap in a read, as far as that is known without a call. */
  #isWhole(reader: EventReader, isShort: boolean): boolean {
    const feed = this.#feed
    // The append or `confirm` notices a deletion of the own topic. For a query, the log looks for a gap itself.
    if (isShort && this.topics === this.#topic && (feedOf(reader) || reader.mayBeTorn === false))
      return this.#tally.isConsecutive || this.query !== undefined
    return feed?.isSettled === true && !feed.hasSince(this.#mark, this.selector)
  }

  /** Whether the log still has the first events of the state. */
  async #hasHead(reader: EventReader): Promise<boolean> {
    // A client may ask another member next, which has not seen the removal.
    const consistency = feedOf(reader) === undefined ? 'linearizable' : 'local'
    return (await this.#headIdNow(consistency)) === this.#tally.place.headId
  }

  /** True if the state lacks first events that the snapshot has. */
  async #lacksSnapshotHead(): Promise<boolean> {
    const head = this.#snapshotHead
    if (head === undefined) return false
    const { headCount, headId } = this.#tally.place
    if (headCount === head.headCount) return headId !== head.headId
    return (await this.#headIdNow('linearizable', head.headCount)) !== head.headId
  }

  /** The id with which a head ends if it is read again; 0n if the log has too few events. */
  async #headIdNow(consistency: Consistency, limit = this.#tally.place.headCount): Promise<bigint> {
    const { match, signal } = this.options
    let [count, headId] = [0, 0n]
    if (limit === 0) return headId
    await eachEvent(
      this.#log.read(this.#topicsToRead, { match, limit, consistency, signal, ...unchecked }),
      {
        add({ id }) {
          if (++count === limit) headId = id
        },
      },
    )
    return headId
  }

  /** `isAfterRead` is false if another version follows the read. */
  #version(before?: Version, isAfterRead = true): Promise<Version | undefined> {
    this.#mark = this.#feed?.mark() ?? 0
    return this.#ask(before, isAfterRead)
  }

  async #ask(before: Version | undefined, isAfterRead: boolean): Promise<Version | undefined> {
    const { signal } = this.options
    const asked = versionOf(this.#log, this.topics, before, signal)
    const asksForOwn = isAfterRead && !this.#defersOwnRetention && this.#versionLacksOwnRetention
    const [version, named = version] = asksForOwn
      ? await Promise.all([asked, versionOf(this.#log, literally(this.#topic), undefined, signal)])
      : [await asked]
    this.#incompleteError = this.#needsAll ? this.#trimError(version) : this.#retentionError(named)
    return version
  }

  /** The version of a prefix tells of no retention. */
  get #versionLacksOwnRetention(): boolean {
    return this.selector.type === 'prefix' && this.#topicsWithoutRetention.length > 0
  }

  #trimError(version: Version | undefined): GoetheError | undefined {
    if (version === undefined || !hasTrims(version)) return undefined
    const topic = completenessOf(version.removals)?.trimmedTopic
    return trimmedHistory(topic === undefined ? namedTopics(this.selector) : [topic])
  }

  #retentionError(version: Version | undefined): ArgumentError | undefined {
    if (this.#topicsWithoutRetention.length === 0) return undefined
    const retention = completenessOf(version?.removals)?.retention
    if (retention === 'none') return undefined
    const topics =
      retention === undefined
        ? knownRetentions(this.#log, this.#topicsWithoutRetention)
        : this.#topicsWithoutRetention
    return topics.length === 0 ? undefined : limitedHistory(topics)
  }

  #begin(start?: Start<State>, sample?: Sample<State>): Tally<State> {
    this.#tally = new Tally(this.#topic, this.selector, this.definition, this.#end, start)
    if (this.#needsAll) this.#tally.watchStarts()
    if (this.#wantsSample) this.#tally.sample = sample ?? new Sample(this.definition)
    return this.#tally
  }

  #readNewer(consistency: Consistency): EventReader {
    const { throughId } = this.#tally.place
    return this.#read(consistency, throughId === 0n ? undefined : throughId + 1n)
  }

  #read(consistency: Consistency, from: bigint | undefined): EventReader {
    const { match, signal } = this.options
    return this.#log.read(this.#topicsToRead, { match, from, consistency, signal, ...unchecked })
  }

  /** What a stored place is valid for: the query, `until`, and the own topic if that is among those of the query. */
  get #placeKey(): string {
    const until = this.#end === undefined ? '' : `\u0000${this.#end}`
    return `${readsTopic(this.selector, this.#topic) ? this.#topic : ''}\u0000${this.key}${until}`
  }
}

function feedOf(reader: EventReader): RemovalFeed | undefined {
  return (reader as Partial<Reader>).removals
}

function endOf(log: FoldLog, until: TimeInput, clock: Clock | undefined): TimeKey {
  const time = exactTime('until', until, clockOf(log, clock))
  const mistake = unitMistake(time)
  if (mistake !== undefined) throw mistake
  return placeOfTime(time)
}
