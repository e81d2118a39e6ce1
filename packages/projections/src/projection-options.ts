import {
  ArgumentError,
  type Clock,
  type EventQuery,
  type LogEvent,
  type Redaction,
  systemClock,
} from '@goethe/core'
import {
  checkBoolean,
  checkNumber,
  checkOptions,
  describeValue,
} from '@goethe/core/internal/arguments'
import type { ProjectionStore } from './projection-store.js'

/** An event without its content. If damage destroyed the event, it has `redacted.lost` and no type. */
export type RedactedEvent = LogEvent & { readonly data: undefined; readonly redacted: Redaction }

/** Events whose `data` needs no check. A program that checks `redacted` anyway still compiles. */
export type WithData<Event> = Event extends { readonly redacted: Redaction }
  ? Event & { readonly data: never }
  : Event

export interface ProjectionOptions<Transaction, Event = LogEvent, Match = EventQuery> {
  /** Where the read model and its position are stored. */
  store: ProjectionStore<Transaction>
  /**
   * Changes the read model in the given transaction. The events are in the order of the log, and the
   * same transaction stores their position. So each event counts exactly once.
   */
  apply(events: readonly Event[], transaction: Transaction): unknown
  /**
   * Gets the redacted and the lost events in place of `apply`, in the same order and transaction. Default:
   * `apply` gets only those redacted events that have kept a tag, without `data`, and `onError` is called for lost ones.
   * It does not get events that are redacted after they were applied.
   */
  applyRedacted?:
    | ((events: readonly RedactedEvent[], transaction: Transaction) => unknown)
    | undefined
  /**
   * Goes on without an error if the read model lacks earlier events: those that were trimmed before they were applied
   * or before a rebuild, and those that other topics or a wider `match` add. Default: false.
   */
  skipTrimmed?: boolean | undefined
  /**
   * Keeps retention and trims from removing events that the projection has not applied, also while it does not run. The
   * log stores that in the cursor `projection-NAME`, which needs the permission `consume`. By default, the hold has the
   * bounds of `ConsumerOptions.hold`, and the projection goes on without it if the log refuses it. `true` has no bounds,
   * and stays if you remove the option. `false` deletes the cursor.
   */
  hold?: boolean | undefined
  /**
   * The version of the read model, 1 or higher. If it is higher than the stored one, the read model is rebuilt
   * from all events. Default: 1.
   */
  version?: number | undefined
  /** Creates the empty read model, such as its tables. Called once for each version. */
  create?: ((transaction: Transaction) => unknown) | undefined
  /**
   * Switches queries to this version, for example by replacing a view. With it, a new version is built beside
   * the former one, and this is called once it has all events. Without it, the new version takes the place of
   * the former one at once. A rollback calls it again.
   */
  publish?: ((transaction: Transaction) => unknown) | undefined
  /**
   * Lets this version take over again if a later one has replaced it, and then leaves an event unapplied for this many
   * milliseconds. With `publish` or in LevelDB, it continues from its old position, so the later version must not drop
   * its tables. Otherwise it is rebuilt, and `create` runs again. Default: a replaced version never returns.
   */
  rollBackAfterMs?: number | undefined
  /**
   * Applies only the events that match. If a changed query adds events that the projection has passed, it needs a
   * higher `version`. Default: all events.
   */
  match?: Match | undefined
  /**
   * Called after each failed attempt of `run`, before the next one. If it throws, `run` ends with
   * that error. Also called, with 0 `attempts`, before the projection goes on without events that it
   * may need, and when it takes over from another version or release. Default: prints the error with `console.error`.
   */
  onError?: ((error: unknown, failure: ProjectionFailure) => void) | undefined
  /** Longest delay before the first retry, in milliseconds; it doubles each time. Default: 100. */
  retryDelayMs?: number | undefined
  /** Longest delay before any retry, in milliseconds. Default: 60,000. */
  retryDelayMsMax?: number | undefined
  /** Default: the clock of the machine. */
  clock?: Clock | undefined
}

export interface ProjectionFailure {
  /** Number of failed attempts since the last success. */
  readonly attempts: number
  /** Milliseconds until the next attempt. */
  readonly delayMs: number
  /**
   * The event that could not be applied. It is known from the second attempt on: after a failure,
   * events are applied one by one.
   */
  readonly event: LogEvent | undefined
}

/** The checked options, with their defaults. */
export interface CheckedProjection<Transaction> extends ProjectionOptions<Transaction> {
  version: number
  onError: (error: unknown, failure: ProjectionFailure) => void
  retryDelayMs: number
  retryDelayMsMax: number
  clock: Clock
}

/** Throws ArgumentError for a missing or unknown option or an invalid value. */
export function checkProjection<Transaction>(
  options: ProjectionOptions<Transaction>,
): CheckedProjection<Transaction> {
  checkOptions(options, [
    'store',
    'apply',
    'applyRedacted',
    'skipTrimmed',
    'hold',
    'version',
    'create',
    'publish',
    'rollBackAfterMs',
    'match',
    'onError',
    'retryDelayMs',
    'retryDelayMsMax',
    'clock',
  ])
  const {
    store,
    apply,
    applyRedacted,
    create,
    publish,
    onError = printingErrorsOf(store),
    ...rest
  } = options ?? {}
  if (typeof store?.update !== 'function') {
    throw new ArgumentError(
      "'store' must be a projection store, such as postgresStore(pool, 'totals'); got " +
        describeValue(store),
    )
  }
  checkFunction('apply', apply, store)
  if (applyRedacted !== undefined) checkFunction('applyRedacted', applyRedacted, store)
  if (create !== undefined) checkFunction('create', create, store)
  if (publish !== undefined) checkFunction('publish', publish, store)
  checkFunction('onError', onError)
  checkBoolean('hold', rest.hold)
  return {
    ...rest,
    store,
    // Called as methods, because they may use `this`.
    apply: (events, transaction) => options.apply(events, transaction),
    applyRedacted: applyRedacted?.bind(options),
    create: create && ((transaction) => options.create!(transaction)),
    publish: publish && ((transaction) => options.publish!(transaction)),
    onError,
    skipTrimmed: checkBoolean('skipTrimmed', rest.skipTrimmed),
    version: checkNumber('version', rest.version, { default: 1, min: 1 }),
    rollBackAfterMs:
      rest.rollBackAfterMs === undefined
        ? undefined
        : checkNumber('rollBackAfterMs', rest.rollBackAfterMs, { default: 1, min: 1 }),
    retryDelayMs: checkNumber('retryDelayMs', rest.retryDelayMs, { default: 100, min: 0 }),
    retryDelayMsMax: checkNumber('retryDelayMsMax', rest.retryDelayMsMax, {
      default: 60_000,
      min: 0,
    }),
    clock: rest.clock ?? systemClock(),
  }
}

function checkFunction(name: string, value: unknown, store?: { isSynchronous?: boolean }): void {
  if (typeof value !== 'function') {
    throw new ArgumentError(`'${name}' must be a function; got ${describeValue(value)}`)
  }
  if (store?.isSynchronous === true && value.constructor.name === 'AsyncFunction') {
    throw new ArgumentError(
      `'${name}' cannot be an async function, because the transactions of this store are synchronous`,
    )
  }
}

function printingErrorsOf(
  store: { name: string } | undefined,
): CheckedProjection<unknown>['onError'] {
  return (error, { attempts, delayMs }) => {
    const what = attempts === 0 ? 'goes on' : `failed, and tries again in ${delayMs} ms`
    console.error(`Projection '${store?.name}' ${what}:`, error)
  }
}
