import { BasicLogApi, Delivery, AnyQuery, DecideOptions, Matching, KnownQuery, Decision, EventQuery, EventTypeOf, StoredEventOf, NewEventOf, EventQueryItem, AbortSignalLike, ConsumerLimit, ConsumerApi } from "@goethe/core";
type Run<Log = BasicLogApi> = TypedRun<EventTypeOf<Log>, StoredEventOf<Log>, NewEventOf<Log>>;
interface TypedRun<Type extends string, Stored, Appended> {
    readonly id: string;
    readonly version: number;
    step<Value>(name: string, work: (step: Step) => Value | PromiseLike<Value>, options?: StepOptions): Promise<Value>;
    append(name: string, topic: string, events: Appended | readonly Appended[]): Promise<void>;
    decide<State, const Match extends AnyQuery = undefined>(name: string, topic: string, options: RunDecideOptions<State, Matching<Stored, Match>, KnownQuery<Match, Type>>, callback: (state: State) => Decision<Appended, Type> | PromiseLike<Decision<Appended, Type>>): Promise<Appended[]>;
    sleep(name: string, delayMs: number): Promise<void>;
    waitFor<const Match extends EventQuery>(name: string, match: KnownQuery<Match, Type>, options?: WaitOptions & {
        timeoutMs?: undefined;
    }): Promise<Matching<Stored, Match>>;
    waitFor<const Match extends EventQuery>(name: string, match: KnownQuery<Match, Type>, options: WaitOptions): Promise<Matching<Stored, Match> | null>;
    child<Input, Result>(name: string, workflow: (run: never, input: Input) => Result, ...input: undefined extends Input ? [
        input?: Input
    ] : [
        input: Input
    ]): Promise<Awaited<Result>>;
    child(name: string, workflow: string, input?: unknown): Promise<unknown>;
}
interface Step {
    readonly key: string;
    readonly attempt: number;
    readonly signal: Delivery["signal"];
    progress(value: unknown): void;
}
interface StepOptions {
    maxAttempts?: number | undefined;
    retryDelayMs?: number | undefined;
    retryDelayMsMax?: number | undefined;
    shielded?: boolean | undefined;
}
interface WaitOptions {
    timeoutMs?: number | undefined;
    after?: bigint | undefined;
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
}
type OperationKind = "step" | "append" | "decide" | "sleep" | "waitFor" | "child";
interface Outcome {
    readonly value?: unknown;
    readonly error?: StoredError;
}
interface RunData {
    Started: {
        format: number;
        workflow: string;
        version: number;
        input?: unknown;
        tags: readonly string[];
        parent?: {
            id: string;
            name: string;
        };
    };
    Woken: {
        name: string;
        isDue?: true;
        child?: string;
        outcome?: Outcome;
        topic?: string;
    };
    CancelRequested: object;
    Retried: object;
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
        child?: string;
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
    };
    Cancelled: {
        error: StoredError;
    };
}
type RunEventType = keyof RunData;
type RunStateName = "running" | "waiting" | "completed" | "failed" | "cancelled";
interface WorkflowRuns {
    list(options?: ListRunsOptions): Promise<RunPage>;
    describe(id: string): Promise<RunDescription>;
    follow(id: string, options?: FollowOptions): AsyncIterableIterator<RunStatus>;
    cancel(id: string, options?: CancelOptions): Promise<boolean>;
    retry(id: string): Promise<boolean>;
}
interface WorkflowRunsOptions {
    topic?: string | undefined;
}
interface ListRunsOptions {
    state?: RunStateName | undefined;
    workflow?: string | undefined;
    limit?: number | undefined;
    after?: string | undefined;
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
interface RunStatus<Result = unknown> {
    id: string;
    workflow: string | undefined;
    version: number | undefined;
    state: RunStateName;
    startedAt: Date;
    endedAt?: Date;
    parent?: string;
    waits: RunWait[];
    progress?: unknown;
    result?: Result;
    error?: StoredError;
    isCancelling?: true;
    isErased?: true;
}
interface RunWait {
    name: string;
    kind: OperationKind;
    until?: Date;
    match?: readonly EventQueryItem[];
    child?: string;
}
interface RunDescription extends RunStatus {
    input: unknown;
    tags: readonly string[];
    timeline: TimelineEntry[];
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
}
type Workflow<OwnRun = Run> = (run: OwnRun, input: any) => unknown;
type Definitions<OwnRun = Run> = Readonly<Record<string, Workflow<OwnRun> | {
    readonly version: number;
    readonly run: Workflow<OwnRun>;
}>>;
interface WorkflowsOptions extends WorkflowRunsOptions {
    watch?: readonly string[] | undefined;
    keepMs?: number | undefined;
    onError?: ((error: unknown) => void) | undefined;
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
    starting<Own extends Name<Defined>>(workflow: Own, id: string, ...rest: InputAndOptions<Defined[Own]>): Starting;
    startWithin<Own extends Name<Defined>>(transaction: TransactionOf<Log>, workflow: Own, id: string, ...rest: InputAndOptions<Defined[Own]>): Promise<void>;
    run<Own extends Name<Defined>>(workflow: Own, id: string, ...rest: InputAndOptions<Defined[Own], StartOptions & FollowOptions>): Promise<ResultOf<Defined[Own]>>;
    result<Own extends Name<Defined> = Name<Defined>>(id: string, options?: ResultOptions<Own>): Promise<ResultOf<Defined[Own]>>;
    follow(id: string, options?: FollowOptions): AsyncIterableIterator<RunStatus<ResultOf<Defined[Name<Defined>]>>>;
    historyOf(id: string): Promise<TimelineEntry[]>;
    waiting(options?: Omit<ListRunsOptions, "state">): Promise<RunPage>;
    failed(options?: Omit<ListRunsOptions, "state">): Promise<RunPage>;
    work(options?: WorkOptions<Log, Defined>): Promise<Worker>;
    sweep(options?: {
        keepMs?: number | undefined;
    }): Promise<SweepResult>;
    erase(tag: string): Promise<number>;
}
interface WorkOptions<Log = BasicLogApi, Defined = Definitions<Run<Log>>> {
    concurrency?: number | undefined;
    limit?: ConsumerLimit | undefined;
    ackTimeoutMs?: number | undefined;
    handlerTimeoutMs?: number | undefined;
    on?: Readonly<Record<string, (event: StoredEventOf<Log>) => Start<Defined> | undefined>> | undefined;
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
export type { CancelOptions, Definitions, FollowOptions, InputOf, ListRunsOptions, OperationKind, ResultOf, ResultOptions, Run, RunDecideOptions, RunDescription, RunPage, RunStateName, RunStatus, RunWait, Start, StartOptions, Starting, Step, StepOptions, StoredError, SweepResult, TimelineEntry, TypedRun, WaitOptions, WorkOptions, Worker, Workflow, WorkflowRuns, WorkflowRunsOptions, Workflows, WorkflowsOptions };
