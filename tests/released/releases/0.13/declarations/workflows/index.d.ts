import { BasicLogApi, Delivery, AnyQuery, DecideOptions, Matching, KnownQuery, Decision, EventQuery, EventTypeOf, StoredEventOf, NewEventOf, EventQueryItem, AbortSignalLike, ConsumerLimit, ConsumerApi } from "@goethe/core";
type Kept = string | number | boolean | bigint | null | undefined | Date | ArrayBuffer | ArrayBufferView;
type Code = ((...args: never[]) => unknown) | symbol;
type Stored<Value> = Value extends Kept ? Value : Value extends Code ? undefined : Value extends object ? StoredObject<Value> : Value;
type StoredObject<Value> = Value extends readonly (infer Item)[] ? number extends Value["length"] ? Stored<Item>[] : {
    [Index in keyof Value]: Stored<Value[Index]>;
} : Value extends ReadonlyMap<infer Key, infer Item> ? Map<Stored<Key>, Stored<Item>> : Value extends ReadonlySet<infer Item> ? Set<Stored<Item>> : Value extends {
    toJSON(): infer Json;
} ? Json : {
    [Key in keyof Value as DataKey<Key, Value[Key]>]: Stored<Value[Key]>;
};
type DataKey<Key, Member> = unknown extends Member ? Key : [
    Member
] extends [
    Code
] ? never : Key;
type IfChanged<Value, Argument> = unknown extends Value ? Argument : true extends HasCode<Value> ? Argument : never;
type HasCode<Value, Depth extends 0[] = [
]> = unknown extends Value ? false : Depth["length"] extends 5 ? false : Value extends Kept ? false : Value extends Code ? true : HasCode<MemberOf<Value>, [
    ...Depth,
    0
]>;
type MemberOf<Value> = Value extends readonly (infer Item)[] | ReadonlyMap<unknown, infer Item> | ReadonlySet<infer Item> ? Item : {
    [Key in keyof Value]: unknown extends Value[Key] ? never : Value[Key];
}[Exclude<keyof Value, symbol>];
type Run<Log = BasicLogApi> = TypedRun<EventTypeOf<Log>, StoredEventOf<Log>, NewEventOf<Log>>;
interface TypedRun<Type extends string, Received, Appended> {
    readonly id: string;
    readonly version: number;
    readonly isReplaying: boolean;
    step<Value, Given = any>(name: IfChanged<Value, string>, work: (step: Step) => Value | PromiseLike<Value>, options?: StepOptions & UndoOptions<Given, NoInfer<unknown extends Value ? any : Stored<Value> | undefined>>): Promise<Stored<Value>>;
    step<Value, Given = any>(name: string, work: (step: Step) => Value | PromiseLike<Value>, options?: StepOptions & UndoOptions<Given, NoInfer<unknown extends Value ? any : Stored<Value> | undefined>>): Promise<Value>;
    append<Given = any>(name: string, topic: string, events: Appended | readonly Appended[], options?: UndoOptions<Given, undefined>): Promise<void>;
    decide<State, const Match extends AnyQuery = undefined, Given = any>(name: string, topic: string, options: RunDecideOptions<State, Matching<Received, Match>, KnownQuery<Match, Type>> & UndoOptions<Given, Appended[]>, callback: (state: State) => Decision<Appended, Type> | PromiseLike<Decision<Appended, Type>>): Promise<Appended[]>;
    sleep(name: string, delayMs: number): Promise<void>;
    waitFor<const Match extends EventQuery>(name: string, match: KnownQuery<Match, Type>, options?: WaitOptions & {
        timeoutMs?: undefined;
    }): Promise<Matching<Received, Match>>;
    waitFor<const Match extends EventQuery>(name: string, match: KnownQuery<Match, Type>, options: WaitOptions): Promise<Matching<Received, Match> | null>;
    child<Input, Result>(name: string, workflow: (run: never, input: Input) => Result, ...input: undefined extends Input ? [
        input?: Input
    ] : [
        input: Input
    ]): Promise<Awaited<Result>>;
    child<Input, Result, Given = any>(name: string, workflow: (run: never, input: Input) => Result, input: Input, options: UndoOptions<Given, NoInfer<Awaited<Result>>> | undefined): Promise<Awaited<Result>>;
    child<Given = any>(name: string, workflow: string, input?: unknown, options?: UndoOptions<Given, any>): Promise<unknown>;
    continueWith(input?: unknown): Promise<never>;
}
interface Step {
    readonly key: string;
    readonly attempt: number;
    readonly signal: Delivery["signal"];
    progress(value: unknown): void;
}
interface StepOptions {
    maxAttempts?: number | undefined;
    retryDelayMs?: number | ((error: any, attempt: number) => number | undefined) | undefined;
    retryDelayMsMax?: number | undefined;
    timeoutMs?: number | undefined;
    shielded?: boolean | undefined;
}
interface UndoOptions<Input = any, Result = any> {
    undo?: Undo<Input, Result> | undefined;
}
type Undo<Input = any, Result = any> = ((run: never, undone: UndoInput<undefined, Result>) => unknown) | readonly [
    workflow: (run: never, undone: UndoInput<Input, Result>) => unknown,
    input: Input
] | string | readonly [
    workflow: string,
    input: unknown
];
interface UndoInput<Input = unknown, Result = unknown> {
    readonly input: Input;
    readonly key: string;
    readonly result: Result;
}
interface WaitOptions {
    timeoutMs?: number | undefined;
    after?: bigint | "start" | undefined;
}
type RunDecideOptions<State, Event, Match> = Pick<DecideOptions<State, Event, Match>, "match" | "in" | "initial" | "evolve" | "attemptsMax" | "timeoutMs">;
declare class UnknownRunError extends Error {
    readonly name = "UnknownRunError";
    readonly id: string;
    constructor(id: string);
}
interface StoredError {
    readonly name: string;
    readonly message: string;
    readonly code?: string | number;
    readonly stack?: string;
    readonly cause?: StoredError;
    readonly [field: string]: any;
}
type OperationKind = "step" | "append" | "decide" | "sleep" | "waitFor" | "child";
interface Outcome {
    readonly value?: unknown;
    readonly error?: StoredError;
    readonly isUndone?: true;
}
type Delay = {
    readonly delayMs: number;
} | {
    readonly at: number;
};
interface RunData {
    Started: {
        format: number;
        baseFormat?: number;
        isUndo?: true;
        hasUndoneWork?: true;
        workflow: string;
        version: number;
        input?: unknown;
        tags: readonly string[];
        parent?: {
            id: string;
            name: string;
        };
        parentUse?: string;
        uid?: string | undefined;
        generation?: number;
        delay?: Delay;
        delayedMs?: number;
        since?: string;
        reusedAfter?: string;
        mayRepeatNames?: true;
        continues?: {
            since: string;
            received: Readonly<Record<string, string>>;
        };
    };
    Woken: {
        name: string;
        isDue?: true;
        child?: string;
        outcome?: Outcome;
        topic?: string;
        since?: string;
    };
    CancelRequested: {
        isRepeated?: true;
    };
    Retried: {
        isRevived?: true;
        isForced?: true;
        skips?: string;
        isOwing?: true;
    };
    Resumed: {
        attempt: number;
    };
    Waiting: {
        name: string;
        kind: OperationKind;
        delayMs?: number;
        match?: readonly EventQueryItem[];
        in?: readonly string[];
        after?: string;
        skip?: number;
        child?: string;
        isEnding?: true;
        isCancelled?: true;
    };
    Retrying: {
        name: string;
        attempt: number;
        durationMs: number;
        error: StoredError;
        delayMs: number;
    };
    Done: Outcome & {
        name: string;
        kind: OperationKind;
        attempt?: number;
        durationMs?: number;
        isCancelled?: true;
        owes?: {
            name: string;
            workflow: string;
            version: number;
        };
        undoes?: {
            names: readonly string[];
            end: "Completed" | "Continued" | "Failed" | "Cancelled";
            continues?: RunData["Started"]["continues"];
        };
    };
    Progress: {
        name: string;
        value: unknown;
    };
    Completed: {
        value?: unknown;
    };
    Failed: {
        error: StoredError;
        again: readonly string[];
        isOwing?: true;
        isUndone?: true;
    };
    Cancelled: {
        error: StoredError;
        wasQueued?: true;
        isUndone?: true;
    };
}
type RunEventType = `${keyof RunData}`;
type RunStateName = "running" | "waiting" | "completed" | "failed" | "cancelled";
interface WorkflowRuns {
    list(options?: ListRunsOptions): Promise<RunPage>;
    counts(options?: CountRunsOptions): Promise<RunCounts>;
    describe(id: string): Promise<RunDescription>;
    follow(id: string, options?: FollowOptions): AsyncIterableIterator<RunStatus>;
    cancel(id: string, options?: CancelOptions): Promise<boolean>;
    retry(id: string, options: RetryOptions | undefined): Promise<boolean>;
    retry(id: string): Promise<boolean>;
    erase(tag: string): Promise<number>;
}
interface WorkflowRunsOptions {
    topic?: string | undefined;
}
interface ListRunsOptions {
    state?: RunStateName | undefined;
    workflow?: string | undefined;
    tag?: string | undefined;
    owing?: boolean | undefined;
    limit?: number | undefined;
    after?: string | undefined;
}
interface CountRunsOptions {
    state?: RunStateName | undefined;
    workflow?: string | undefined;
    owing?: boolean | undefined;
    limit?: number | undefined;
}
interface RunCounts extends Record<RunStateName, number> {
    queued: number;
    isPartial?: true;
    partial?: RunStateName[];
}
interface RunPage {
    runs: RunStatus[];
    next: string | undefined;
}
interface FollowOptions {
    signal?: AbortSignalLike | undefined;
}
interface CancelOptions {
    force?: boolean | undefined;
}
interface RetryOptions {
    force?: boolean | undefined;
}
interface RunStatus<Result = unknown> {
    id: string;
    workflow: string | undefined;
    version: number | undefined;
    state: RunStateName;
    startedAt: Date;
    begunAt?: Date;
    endedAt?: Date;
    parent?: string;
    waits: RunWait[];
    progress?: unknown;
    result?: Result;
    error?: StoredError;
    isCancelling?: true;
    isCancelIgnored?: true;
    isUndoing?: true;
    isOwing?: true;
    isUndone?: true;
    isQueued?: true;
    generation?: number;
    isErased?: true;
}
interface RunWait {
    name: string;
    kind: OperationKind;
    until?: Date;
    match?: readonly EventQueryItem[];
    after?: string;
    skip?: number;
    child?: string;
}
interface RunDescription extends RunStatus {
    input: unknown;
    tags: readonly string[];
    timeline: TimelineEntry[];
    afterFailure?: RunOperation[];
    undos?: RunUndo[];
    undoCause?: UndoCause;
}
interface UndoCause {
    reason: "failed" | "cancelled" | "returned";
    error?: StoredError;
}
interface RunUndo {
    name: string;
    workflow: string;
    input: unknown;
    state: "owed" | "running" | "failed" | "undone" | "skipped";
    child?: string;
}
interface RunOperation {
    run: string;
    name: string;
}
interface TimelineEntry extends Partial<RunWait> {
    type: Exclude<RunEventType, "Woken" | "Progress">;
    time: Date;
    attempt?: number;
    durationMs?: number;
    value?: unknown;
    error?: StoredError;
}
interface SweepResult {
    carried: number;
    removed: number;
    removedRuns?: number;
}
type Workflow<OwnRun = Run> = (run: OwnRun, input: any) => unknown;
type Definitions<OwnRun = Run> = Readonly<Record<string, Workflow<OwnRun> | {
    readonly version: number;
    readonly run: Workflow<OwnRun>;
}>>;
interface WorkflowsOptions extends WorkflowRunsOptions {
    watch?: readonly string[] | undefined;
    strict?: boolean | undefined;
    keepMs?: number | undefined;
    onError?: ((error: unknown) => void) | undefined;
    onFailure?: ((run: RunStatus) => unknown) | undefined;
}
type FunctionOf<Definition> = Definition extends {
    readonly run: infer Own;
} ? Own : Definition;
type InputOf<Definition> = FunctionOf<Definition> extends (run: never, input: infer Input) => unknown ? Input : never;
type ResultOf<Definition> = FunctionOf<Definition> extends (...args: never[]) => infer Result ? Awaited<Result> : never;
type Name<Defined> = keyof Defined & string;
type InputAndOptions<Definition, Options = StartOptions> = undefined extends InputOf<Definition> ? [
    input?: InputOf<Definition>,
    options?: Options
] : [
    input: InputOf<Definition>,
    options?: Options
];
type Start<Defined> = {
    [Own in Name<Defined>]: readonly [
        workflow: Own,
        id: string,
        ...InputAndOptions<Defined[Own]>
    ];
}[Name<Defined>];
interface StartOptions {
    tags?: readonly string[] | undefined;
    delayMs?: number | undefined;
    reuse?: "ended" | undefined;
}
interface ResultOptions<Workflow = string> extends FollowOptions {
    workflow?: Workflow | undefined;
}
interface Starting {
    readonly topic: string;
    readonly key: string;
    readonly delayMs: number;
    readonly event: never;
}
type TransactionOf<Log> = Log extends {
    within(transaction: infer Transaction): unknown;
} ? Transaction : never;
interface Workflows<Log = BasicLogApi, Defined = Definitions<Run<Log>>> extends WorkflowRuns {
    start<Own extends Name<Defined>>(workflow: Own, id: string, ...rest: InputAndOptions<Defined[Own]>): Promise<boolean>;
    starting<Own extends Name<Defined>>(workflow: Own, id: string, ...rest: InputAndOptions<Defined[Own], Omit<StartOptions, "reuse">>): Starting;
    startWithin<Own extends Name<Defined>>(transaction: TransactionOf<Log>, workflow: Own, id: string, ...rest: InputAndOptions<Defined[Own], Omit<StartOptions, "reuse">>): Promise<void>;
    run<Own extends Name<Defined>>(workflow: Own, id: string, ...rest: InputAndOptions<Defined[Own], StartOptions & FollowOptions>): Promise<ResultOf<Defined[Own]>>;
    result<Own extends Name<Defined> = Name<Defined>>(id: string, options?: ResultOptions<Own>): Promise<ResultOf<Defined[Own]>>;
    follow(id: string, options?: FollowOptions): AsyncIterableIterator<RunStatus<ResultOf<Defined[Name<Defined>]>>>;
    historyOf(id: string): Promise<TimelineEntry[]>;
    waiting(options?: Omit<ListRunsOptions, "state">): Promise<RunPage>;
    failed(options?: Omit<ListRunsOptions, "state">): Promise<RunPage>;
    work(options?: WorkOptions<Log, Defined>): Promise<Worker>;
    check(): AsyncIterableIterator<CheckedRun>;
    sweep(options?: {
        keepMs?: number | undefined;
    }): Promise<SweepResult>;
}
interface CheckedRun {
    id: string;
    workflow: string;
    stop?: string;
    doubt?: string;
    added: string[];
    dropped: string[];
}
interface WorkOptions<Log = BasicLogApi, Defined = Definitions<Run<Log>>> {
    concurrency?: number | undefined;
    limit?: ConsumerLimit | undefined;
    priority?: number | undefined;
    ackTimeoutMs?: number | undefined;
    handlerTimeoutMs?: number | undefined;
    on?: Readonly<Record<string, (event: StoredEventOf<Log>) => Start<Defined> | undefined>> | undefined;
    from?: "start" | "end" | undefined;
    hold?: boolean | undefined;
}
interface Worker extends AsyncDisposable {
    readonly consumers: readonly Pick<ConsumerApi, "topic" | "consumer" | "idle">[];
    idle(): Promise<void>;
    close(options?: {
        timeoutMs?: number | undefined;
    }): Promise<void>;
}
declare function workflows<Log extends BasicLogApi, const Defined extends Definitions<Run<Log>>>(log: Log, definitions: Defined, options?: WorkflowsOptions): Workflows<Log, Defined>;
declare function workflowRuns(log: BasicLogApi, options?: WorkflowRunsOptions): WorkflowRuns;
export { UnknownRunError, workflowRuns, workflows };
export type { CancelOptions, CheckedRun, CountRunsOptions, Definitions, FollowOptions, InputOf, ListRunsOptions, OperationKind, ResultOf, ResultOptions, RetryOptions, Run, RunCounts, RunDecideOptions, RunDescription, RunOperation, RunPage, RunStateName, RunStatus, RunUndo, RunWait, Start, StartOptions, Starting, Step, StepOptions, Stored, StoredError, SweepResult, TimelineEntry, TypedRun, Undo, UndoCause, UndoInput, UndoOptions, WaitOptions, WorkOptions, Worker, Workflow, WorkflowRuns, WorkflowRunsOptions, Workflows, WorkflowsOptions };
