/** What the function of a workflow can do. */
import type {
  AnyQuery,
  BasicLogApi,
  DecideOptions,
  Decision,
  Delivery,
  EventQuery,
  EventTypeOf,
  KnownQuery,
  Matching,
  NewEventOf,
  StoredEventOf,
} from '@goethe/core'
import type { IfChanged, Stored } from './values/stored-type.js'

/** The first argument of a workflow. On a log with schemas, write `Run<typeof log>` to get typed events. */
export type Run<Log = BasicLogApi> = TypedRun<EventTypeOf<Log>, StoredEventOf<Log>, NewEventOf<Log>>

/**
 * Each method is an operation: the journal stores its outcome under its name, and a replay gets that outcome again.
 * A repeated name gets a counter. Each stored outcome must lead to the same operations in every replay.
 * The function must await nothing but operations, and combinations of them.
 */
export interface TypedRun<Type extends string, Received, Appended> {
  readonly id: string
  /** The version that the workflow had when the run was started. */
  readonly version: number
  /**
   * True while the function repeats its past, and in a dry run, which may give it invented results. Use it to keep logs
   * quiet, but never to choose an operation. It is false inside a step.
   */
  readonly isReplaying: boolean
  /**
   * Guards a change of the code. It is true for a run that has not passed this place yet, and false for one that has
   * passed it with the old code. The answer to a name stays the same until `continueWith`.
   */
  patched(name: string): boolean
  /** A step whose result the journal changes, such as an instance of a class. The function gets the stored form. */
  step<Value, Given = any>(
    name: IfChanged<Value, string>,
    work: (step: Step) => Value | PromiseLike<Value>,
    options?: StepOptions &
      UndoOptions<Given, NoInfer<unknown extends Value ? any : Stored<Value> | undefined>>,
  ): Promise<Stored<Value>>
  /** Calls `work` at least once, retries it if it throws, and stores one result. */
  step<Value, Given = any>(
    name: string,
    work: (step: Step) => Value | PromiseLike<Value>,
    options?: StepOptions &
      UndoOptions<Given, NoInfer<unknown extends Value ? any : Stored<Value> | undefined>>,
  ): Promise<Value>
  /** Appends events exactly once. */
  append<Given = any>(
    name: string,
    topic: string,
    events: Appended | readonly Appended[],
    options?: UndoOptions<Given, undefined>,
  ): Promise<void>
  /** Runs a command as `decide` does, and appends its events exactly once. Returns these events. */
  decide<State, const Match extends AnyQuery = undefined, Given = any>(
    name: string,
    topic: string,
    options: RunDecideOptions<State, Matching<Received, Match>, KnownQuery<Match, Type>> &
      UndoOptions<Given, Appended[]>,
    callback: (state: State) => Decision<Appended, Type> | PromiseLike<Decision<Appended, Type>>,
  ): Promise<Appended[]>
  /** Waits by the log's clock. */
  sleep(name: string, delayMs: number): Promise<void>
  /** Returns the first matching event of the watched topics, even one from before the wait. Each query needs a tag. */
  waitFor<const Match extends EventQuery>(
    name: string,
    match: KnownQuery<Match, Type>,
    options?: WaitOptions & { timeoutMs?: undefined },
  ): Promise<Matching<Received, Match>>
  /** With `timeoutMs`, it returns null if no event has come in that time. */
  waitFor<const Match extends EventQuery>(
    name: string,
    match: KnownQuery<Match, Type>,
    options: WaitOptions,
  ): Promise<Matching<Received, Match> | null>
  /** Starts a run of the workflow with this function, and returns its result. */
  child<Input, Result>(
    name: string,
    workflow: (run: never, input: Input) => Result,
    ...input: undefined extends Input ? [input?: Input] : [input: Input]
  ): Promise<Awaited<Result>>
  /** The same with an undo, which runs only if the child has completed. */
  child<Input, Result, Given = any>(
    name: string,
    workflow: (run: never, input: Input) => Result,
    input: Input,
    options: UndoOptions<Given, NoInfer<Awaited<Result>>> | undefined,
  ): Promise<Awaited<Result>>
  /** The same for the name of a workflow, which tells the compiler nothing about its input and result. */
  child<Given = any>(
    name: string,
    workflow: string,
    input?: unknown,
    options?: UndoOptions<Given, any>,
  ): Promise<unknown>
  /** Return its result from the function. The run then begins again under its id, with this input and no operations. */
  continueWith(input?: unknown): Promise<never>
}

/** What the work of a step gets. */
export interface Step {
  /** The same for all attempts of this step, and for no other step of any run. Give it to other services as their idempotency key. */
  readonly key: string
  /** 1 for the first attempt. A crash does not count. */
  readonly attempt: number
  /** Aborts when the run is cancelled or has ended, and when the worker loses the run. */
  readonly signal: Delivery['signal']
  /** Reports a small JSON value to `follow` and `describe`. Of reports in quick succession, only the last is stored. */
  progress(value: unknown): void
}

export interface StepOptions {
  /** Attempts before the step rejects, 1 to 100. A `PermanentError` ends them at once. Default: 3, or 36 within an undo. */
  maxAttempts?: number | undefined
  /**
   * The delay before the second attempt, in milliseconds. It doubles for each further one. Default: 1,000.
   * A function gets what the attempt has thrown, and returns the next delay, or no number for the default.
   */
  retryDelayMs?: number | ((error: any, attempt: number) => number | undefined) | undefined
  /** The maximum of that delay. Default: one hour, or `retryDelayMs` if that is longer. */
  retryDelayMsMax?: number | undefined
  /** After this many real milliseconds, the attempt fails with a 'TimeoutError', and its signal aborts. Default: none. */
  timeoutMs?: number | undefined
  /** Makes a cancellation, and the end of a failing run, wait until this step is done, as for `append`. Use it in a `catch` or a `finally`. Default: false. */
  shielded?: boolean | undefined
}

export interface UndoOptions<Input = any, Result = any> {
  /**
   * The workflow that takes this operation back if the run fails or is cancelled, or if the function returns without
   * the operation's result. The log stores it before the operation begins. A step is undone whatever its outcome, and
   * other operations only if they have succeeded. Default: none.
   */
  undo?: Undo<Input, Result> | undefined
}

/** A workflow that was passed to `workflows()`, alone or with its input. The compiler checks a function, but no name. */
export type Undo<Input = any, Result = any> =
  | ((run: never, undone: UndoInput<undefined, Result>) => unknown)
  | readonly [workflow: (run: never, undone: UndoInput<Input, Result>) => unknown, input: Input]
  | string
  | readonly [workflow: string, input: unknown]

/** The second argument of a workflow that undoes an operation. */
export interface UndoInput<Input = unknown, Result = unknown> {
  /** The second element of the option `undo`. */
  readonly input: Input
  /** The `key` of the step that is undone. */
  readonly key: string
  /** The operation's result. A step that has failed or was interrupted has none, but may have had its effect. */
  readonly result: Result
}

export interface WaitOptions {
  /** Milliseconds by the log's clock. Default: no timeout. */
  timeoutMs?: number | undefined
  /**
   * Only events after this id count, or with 'start' those after the write or the event that has started the run.
   * Default: all events, or with `reuse` those after the end of the earlier run.
   * Without an id, a repeated wait with the same name and query begins after the event of the one before.
   */
  after?: bigint | 'start' | undefined
}

export type RunDecideOptions<State, Event, Match> = Pick<
  DecideOptions<State, Event, Match>,
  'match' | 'in' | 'initial' | 'evolve' | 'skipTrimmed' | 'attemptsMax' | 'timeoutMs'
>
