/**
 * These keys let `decide`, workflows and the server use `withSchemas` and `withTracing` without importing them.
 * Other copies and releases of these packages may run in the same process, so the strings must not change.
 */
import type { NewEvent, Payload } from './append-api.js'
import type { LogEvent } from './log-event.js'

export const checkedNewEventKey: unique symbol = Symbol.for('goethe.checkedNewEvent')
export const checkedEventKey: unique symbol = Symbol.for('goethe.checkedEvent')
export const inStepSpanKey: unique symbol = Symbol.for('goethe.inStepSpan')

/** True on the log of a server's callers if strict schemas refuse their events without a type. */
export const needsTypesKey: unique symbol = Symbol.for('goethe.needsTypes')

/** A wrapper that a server accepts has a `ServedLayer` under this key. */
export const servedLayerKey: unique symbol = Symbol.for('goethe.servedLayer')

/** Marks a new event that needs no schema. A workflow's journal shares its writes with the application's events. */
export const uncheckedKey: unique symbol = Symbol.for('goethe.unchecked')

/** The methods that `withSchemas` adds to a log. */
export interface SchemaHooks {
  /** Checks a new event, and gives it the tags that its type declares. */
  [checkedNewEventKey](event: unknown): Payload | NewEvent
  /** Gives an event the `data` that a read would give it. */
  [checkedEventKey](event: LogEvent): LogEvent
}

/** The method that `withTracing` adds to a log. */
export interface TracingHooks {
  /** Runs one attempt of a workflow's step in a span. */
  [inStepSpanKey]<Result>(step: TracedStep, work: () => Promise<Result>): Promise<Result>
}

export interface TracedStep {
  readonly workflow: string
  readonly run: string
  readonly name: string
  readonly attempt: number
}

/** How a wrapper describes itself to a server. */
export interface ServedLayer<Log> {
  readonly wrapper: object
  /** The log that the application has wrapped. */
  readonly inner: object
  /** Applies the wrapper to the log of the server's callers. */
  wrap(log: Log): Log
}

/** In the `unless` of a command that needs all events; see `completeness.ts`. A log of release 0.14 ignores a symbol. */
export const needsAllKey: unique symbol = Symbol.for('goethe.needsAll')

/**
 * Marks the reads of `decide` and `fold`, which look for trims themselves. A log object of release 0.14 would refuse
 * `skipTrimmed`.
 */
export const checksItselfKey: unique symbol = Symbol.for('@goethe/core/checks-itself')
