import { B as Borrowed, d as PostgresSource, P as PostgresPool, R as Row, O as OpenedPool, Q as Query$1 } from "./borrowed-DW8qEgpK.js";
import { LogEventName, SharedEventMap, GoetheError, Clock, Interval, CheckedLimitEach, TopicSelector, CursorDescription, ConsumerDescription, FoundBacklog, Durability, Retention, ProjectionDescription, FailedEvent, WaitingName, RunOutcome, CheckedTopics, CheckedQuery, AppendPart, AbortSignalLike, Receipt, CheckedPosition, ReadTopics, ReadOptions, DisposableReader, ReaderBounds, CheckedSeek, LogEvent, CheckedConsumer, DeliveryShell, SettlingAction, Delivery, ConsumerShell, RunningHandlers, EventHandler, RunOptions, DeclaredHolds, CursorOptions, CursorOwner, CursorApi, ConsumerOptions, RetryNowOptions, RetryNowResult, RedactOptions, RedactResult, DeleteConditions, ErasureOptions, KnownRetentions, HoldingLog, ProjectionReport, ReportOptions, ImportOptions, TransferResult, Payload, NewEvent, AppendOptions, AppendEntry, AppendAllOptions, ScheduleOptions, EventLogApi, ScheduledOptions, WaitingEvent, EventShape, EventOf, PositionInput, SeekOptions, CursorsOptions, ConsumerApi, DescribeConsumerOptions, ReplayOptions, ReplayResult, DeadLetterAction, TopicsOptions, ConsistencyOptions, TopicDescription, HistogramOptions, HistogramBucket, TrimOptions, TrimResult, DeleteTopicArgument, HistoryOptions, HistoryResult, VerifyOptions, VerifyStep, ByteSink, ExportOptions } from "@goethe/core/engine";
interface PoolCounts {
    readonly options?: {
        readonly max?: number;
        readonly maxUses?: number;
    };
    readonly totalCount?: number;
    readonly idleCount?: number;
    readonly waitingCount?: number;
}
interface RunningWorker {
    readonly concurrency: number;
    readonly onWarning: (text: string) => void;
}
declare class PoolDemand {
    #private;
    ownCount: number;
    readonly workers: Set<RunningWorker>;
    constructor(pool: PoolCounts);
    check(): void;
}
type TurnKind = "urgent" | "cursors" | "snapshot";
interface Turn {
    readonly kind: TurnKind;
    begin(): void;
}
interface Loan {
    readonly connection: Borrowed;
    readonly turn: Turn;
}
interface LogAudit {
    newestSchemaVersion: number;
    mayWrite: boolean;
    missingRights: MissingRight[];
    missingRoutines: string[];
    missingRelations: string[];
    missingTriggers: string[];
    tablesWithRowSecurity: string[];
    tablesWithBadIdentity: string[];
    incompleteTable: string | undefined;
    leftAppends: number;
}
interface MissingRight {
    right: "select" | "insert" | "update" | "delete" | "usage" | "execute";
    kind: "table" | "sequence" | "routine";
    name: string;
}
interface InspectOptions {
    schema?: string | undefined;
    timeoutMs?: number | undefined;
    audit?: boolean | undefined;
}
interface DatabaseState {
    serverVersion: string;
    roundTripMs: number;
    isReadOnly: boolean;
    fsync: boolean;
    isNeon?: boolean | undefined;
    synchronousCommit: string;
    hasSynchronousStandbys: boolean;
    log: LogState | undefined;
}
interface LogState {
    id: string;
    schemaVersion: number;
    isImporting: boolean;
    lockWaiters: number;
    lockWaitMs: number;
    lockHolder: number | undefined;
    audit?: LogAudit | undefined;
}
declare function inspectDatabase(source: PostgresSource, options?: InspectOptions): Promise<DatabaseState>;
type PostgresLogEventMap = SharedEventMap & {
    retentionHeld: (clock: {
        clockAheadMs: number;
    }) => void;
    error: (error: GoetheError) => void;
};
interface PostgresLogEmitter {
    on<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap, listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap]): this;
    once<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap, listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap]): this;
    off<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap, listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap]): this;
    addListener<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap, listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap]): this;
    removeListener<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap, listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap]): this;
    prependListener<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap, listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap]): this;
    prependOnceListener<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap, listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap]): this;
    removeAllListeners<Name extends LogEventName>(event?: Name & keyof PostgresLogEventMap): this;
    listeners<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap): PostgresLogEventMap[Name & keyof PostgresLogEventMap][];
    rawListeners<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap): PostgresLogEventMap[Name & keyof PostgresLogEventMap][];
    listenerCount<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap): number;
    emit<Name extends keyof PostgresLogEventMap>(event: Name, ...values: Parameters<PostgresLogEventMap[Name]>): boolean;
    eventNames(): (string | symbol)[];
    getMaxListeners(): number;
    setMaxListeners(maxListeners: number): this;
}
type Emit = <Name extends keyof PostgresLogEventMap>(name: Name, ...values: Parameters<PostgresLogEventMap[Name]>) => void;
interface PostgresLogOptions {
    schema?: string | undefined;
    createSchema?: boolean | undefined;
    requireSameLog?: boolean | undefined;
    connectionsMax?: number | undefined;
    deadlineMs?: number | undefined;
    pollIntervalMs?: number | undefined;
    listen?: string | undefined;
    eventBytesMax?: number | undefined;
    retentionIntervalMs?: number | undefined;
    holdScheduled?: boolean | (() => boolean) | undefined;
    index?: {
        interval?: Interval | undefined;
    };
    clock?: Clock | undefined;
}
interface CheckedOptions {
    readonly schema: string;
    readonly createSchema: boolean;
    readonly requireSameLog: boolean;
    readonly deadlineMs: number;
    readonly pollIntervalMs: number;
    readonly listen: string | undefined;
    readonly eventBytesMax: number;
    readonly retentionIntervalMs: number;
    readonly holdScheduled: boolean | (() => boolean);
    readonly intervalMs: number | undefined;
    readonly givenClock: Clock | undefined;
}
type Flag = true | undefined;
type Id = string;
type NoRequest = Record<never, never>;
interface CursorName {
    readonly topics: string;
    readonly consumer: string;
}
type Query = readonly object[] | undefined;
type SeekTarget = {
    readonly id: Id;
} | {
    readonly sequence: number;
};
interface Search {
    readonly topics?: readonly string[] | undefined;
    readonly prefix?: string | undefined;
    readonly types?: readonly string[] | undefined;
    readonly tags?: readonly string[] | undefined;
    readonly items?: readonly object[] | undefined;
    readonly skips_copies?: true | undefined;
    readonly ids?: readonly Id[] | undefined;
}
interface ConsumerOperations {
    join_consumer: {
        request: CursorName & Partial<InstanceRequest> & {
            from: SeekTarget;
            isFromEnd?: Flag;
            inherits?: Flag;
            hold?: boolean | undefined;
        };
        answer: (Joined & {
            warning: JoinWarning | null;
            narrowedAfter: Id | null;
            hasOldHold?: boolean;
            lost?: number;
        }) | {
            waits: true;
            change: number;
        } | {
            isOvertaken: true;
        };
    };
    consume: {
        request: WorkerRequest & Demand & {
            team: number;
            call: number;
            lease: string;
            settlements: readonly SettlementRow[];
        };
        answer: ConsumeAnswer;
    };
    wakes_of: {
        request: {
            waiters: readonly Waiter[];
        };
        answer: {
            change: number;
            wakes: readonly boolean[];
            dueMs?: readonly (number | null)[];
        };
    };
    heartbeat: {
        request: {
            workers: readonly {
                name: string;
                instance: string;
            }[];
            intervalMs: number;
            silenceMs: number;
            absenceMs: number;
        };
        answer: readonly boolean[];
    };
    consumer_rest: {
        request: CursorName & {
            query?: Query;
            waitsForRetries?: Flag;
            stepsMax: number;
        };
        answer: {
            isIdle: boolean;
            isBehind?: boolean;
            hasPassed: boolean;
            change: number;
        };
    };
    catch_up: {
        request: CursorName & {
            stepsMax: number;
        };
        answer: void;
    };
    settle_letters: {
        request: {
            topic: string;
            limit: number;
            letters: readonly (CursorName & {
                id: Id;
            })[];
            within?: readonly TopicSelector[] | undefined;
            discards?: Flag;
        };
        answer: {
            count: number;
            outside: number;
            refused: readonly [
                index: number,
                refusal: LetterRefusal,
                owner: string | null
            ][];
        };
    };
}
interface InstanceRequest extends CursorName {
    readonly instance: string;
    readonly query?: Query;
    readonly orderBy?: string | undefined;
    readonly limit?: LimitRequest | undefined;
    readonly limitEach?: CheckedLimitEach | undefined;
    readonly silenceMs: number;
    readonly returnMs: number;
}
interface LimitRequest {
    readonly name: string;
    readonly concurrency?: number | undefined;
    readonly count?: number | undefined;
    readonly perMs?: number | undefined;
    readonly priority: number;
    readonly offerMs: number;
    readonly askAgainMs: number;
}
interface Joined {
    readonly team: number;
    readonly moves: number;
}
type JoinWarning = "startsAnew" | "startedTooLate" | "narrowerHeir";
interface WorkerRequest extends InstanceRequest {
    readonly absenceMs: number;
    readonly maxAttempts?: number | undefined;
    readonly lastAttemptAlone?: boolean | undefined;
    readonly aloneMs?: number | undefined;
    readonly timeoutMs: number;
    readonly bytesMax: number;
    readonly stepsMax: number;
    readonly wasCutOff?: Flag;
}
interface Demand {
    readonly wanted: number;
    readonly ahead: number;
    readonly searches?: Flag;
    readonly shares?: Flag;
    readonly leaves?: Flag;
}
interface SettlementRow {
    readonly id: Id;
    readonly lease: string;
    readonly action: "ack" | "bury" | "return" | "extend";
    readonly attempts: number;
    readonly delay_ms?: number | undefined;
    readonly error?: string | undefined;
    readonly letter?: {
        readonly topic: string;
        readonly metadata: unknown;
        readonly originTopics: unknown;
        readonly originIds: unknown;
        readonly isWhole: boolean;
    };
}
interface Standing {
    readonly hasMore: boolean;
    readonly isDrained?: boolean;
    readonly dueMs: number | null;
    readonly mark: Id;
    readonly change: number;
    readonly wakes: number;
    readonly moves: number;
    readonly isPaused: boolean;
    readonly isHeldBack?: true;
}
interface LeasedEvents {
    readonly lines: string | null;
    readonly payloads: string | null;
    readonly leases: readonly [
        attempts: number,
        isBegun: boolean,
        isReplay: boolean,
        error: string | null
    ][];
}
interface ConsumeAnswer extends Standing, LeasedEvents {
    readonly fenced?: "taken" | "deleted";
    readonly refused: Readonly<Record<number, "ended" | "redacted">>;
    readonly hasChanged: boolean;
    readonly lost?: number;
    readonly limitDiffers?: boolean;
    readonly limitEachDiffers?: boolean | null;
    readonly narrowedAfter: Id | null;
}
interface Waiter {
    readonly name: string;
    readonly team: number;
    readonly moves?: number | undefined;
    readonly wakes?: number | undefined;
    readonly isPaused?: boolean | undefined;
    readonly limit?: string | undefined;
    readonly instance?: string | undefined;
    readonly isHeldBack?: Flag;
    readonly after?: Id | undefined;
    readonly skipsTaken?: Flag;
    readonly query?: Query;
}
type LetterRefusal = "noConsumer" | "noWorker" | "otherTopics";
interface CursorOperations {
    begin_cursor: {
        request: CursorName & {
            to?: SeekTarget | undefined;
            isStart?: Flag;
            hold?: boolean | undefined;
            query?: Query;
        };
        answer: (StoredPosition & {
            session: number;
        }) | {
            movesNotesBack: true;
        };
    };
    commit_cursor: {
        request: CursorName & StoredPosition & {
            session?: number | undefined;
            hold?: boolean | undefined;
            query?: Query;
        };
        answer: {
            session: number;
        } | {
            isFenced: true;
        } | {
            notFound: StoredPosition;
        } | {
            passed: StoredPosition;
        };
    };
    delete_cursor: {
        request: CursorName;
        answer: void;
    };
    set_hold: {
        request: CursorName & {
            hold: boolean;
        };
        answer: boolean | "new";
    };
    pause_consumer: {
        request: CursorName & {
            isPaused: boolean;
        };
        answer: boolean;
    };
    find_delayed: {
        request: CursorName & {
            query?: Query;
            id?: Id | undefined;
            after?: DelayPosition | undefined;
            limit: number;
        };
        answer: {
            ids: readonly Id[];
            after: DelayPosition | null;
        } | null;
    };
    end_delays: {
        request: CursorName & {
            ids: readonly Id[];
        };
        answer: number;
    };
    cursor_position: {
        request: CursorName;
        answer: Id | null;
    };
    describe_position: {
        request: CursorName;
        answer: (StoredPosition & {
            updatedAt: Id;
        }) | null;
    };
    cursor_lag: {
        request: CursorName & {
            query?: Query;
        };
        answer: number;
    };
    list_cursors: {
        request: {
            limit: number;
            topic?: string | undefined;
            consumer?: string | undefined;
            after?: string | undefined;
            prefix?: string | undefined;
            among?: readonly TopicSelector[] | undefined;
        };
        answer: (Omit<CursorDescription, "id" | "updatedAt" | "oldestWaitingAt" | "lastLostAt"> & {
            id: Id;
            updatedAt: Id;
            oldestWaitingAt?: Id;
            lastLostAt?: Id;
        })[];
    };
    describe_consumer: {
        request: CursorName & {
            limit: number;
            backlog?: Flag;
        };
        answer: DescribedConsumer;
    };
}
interface StoredPosition {
    readonly id: Id;
    readonly sequence: number;
}
interface DelayPosition {
    readonly dueAt: Id;
    readonly id: Id;
}
interface DescribedConsumer {
    readonly instances: number;
    readonly isPaused: boolean | null;
    readonly limit: ConsumerDescription["limit"] | null;
    readonly running: readonly RunningDelivery[];
    readonly delayed: readonly DelayedDelivery[];
    readonly handled: ConsumerDescription["handled"] | null;
    readonly backlog?: StoredBacklog | null;
}
interface StoredBacklog extends Omit<FoundBacklog, "waiting"> {
    readonly waiting: readonly (ListedEvent & {
        readonly value: string;
    })[];
}
interface ListedEvent {
    readonly topic: string;
    readonly id: Id;
    readonly sequence: number;
    readonly letter: string | null;
}
interface ListedDelivery extends ListedEvent {
    readonly attempts: number;
}
interface RunningDelivery extends ListedDelivery {
    readonly startedAt: Id;
}
interface DelayedDelivery extends ListedDelivery {
    readonly dueAt: Id;
    readonly error: string | null;
}
interface LogOperations {
    describe_log: {
        request: NoRequest;
        answer: LogFacts;
    };
    set_interval: {
        request: {
            intervalMs: number;
        };
        answer: number;
    };
    tidy: {
        request: {
            answerMs: number;
        };
        answer: true | null;
    };
    unsound_cursors: {
        request: NoRequest;
        answer: readonly CursorName[];
    };
    repair_floors: {
        request: CursorName;
        answer: void;
    };
    mark_left_events: {
        request: NoRequest;
        answer: void;
    };
    news: {
        request: {
            after?: Id | undefined;
        };
        answer: PollAnswer;
    };
    staged_outcome: {
        request: OutcomeRequest;
        answer: StagedOutcome;
    };
    replicated_outcome: {
        request: OutcomeRequest;
        answer: StagedOutcome;
    };
    watch_commits: {
        request: {
            xids: readonly string[];
            roundMsMin?: number | undefined;
        };
        answer: {
            ended: readonly string[];
            arePlaced: boolean;
        };
    };
    secret_of_servers: {
        request: NoRequest;
        answer: string | null;
    };
    add_secret: {
        request: NoRequest;
        answer: void;
    };
    describe_progress: {
        request: NoRequest;
        answer: {
            lastId: Id;
            clockBehindMs: number;
            pendingErasures: number;
            scheduledOverdueMs: number;
        };
    };
}
interface LogFacts {
    readonly id: string;
    readonly intervalMs: number;
    readonly durability: Durability;
    readonly mayPlace?: boolean | undefined;
}
interface PollAnswer {
    readonly mark: Id | null;
    readonly lastId: Id | null;
    readonly change: number;
    readonly topics: readonly string[] | null;
    readonly dueInMs: number | null;
}
interface StagedCall {
    readonly call: string;
    readonly xid: string;
    readonly at: string;
    readonly mayBePending?: Flag;
}
interface OutcomeRequest extends StagedCall {
    readonly answerMs: number;
    readonly notify?: string | undefined;
}
type StagedOutcome = {
    readonly state: "committed";
    readonly outcome: StoredOutcome;
    readonly hasStandby: boolean;
} | {
    readonly state: "open" | "pending" | "rolledBack" | "undone" | "forgotten";
};
interface StoredOutcome {
    readonly stored?: readonly StoredRange[];
}
type StoredRange = readonly [
    firstId: Id,
    firstSequence: number,
    count: number
];
interface ReadOperations {
    began_after: {
        request: {
            id: Id;
        };
        answer: boolean;
    };
    find_sequence: {
        request: {
            topic: string;
            sequence: number;
        };
        answer: {
            id: Id | null;
            sequence: number | null;
            lastSequence: number;
            mark: Id;
        };
    };
    find_ahead: {
        request: {
            search: Search;
            after: Id;
            through: Id;
            backwards: boolean;
        };
        answer: {
            ids: Id[] | null;
            reach: Id;
        };
    };
    list_topics: {
        request: {
            prefix: string;
            limit: number;
            after?: string | undefined;
            trimmedAfter?: Id | undefined;
            deletedAfter?: Id | undefined;
        };
        answer: string[];
    };
    describe_topic: {
        request: {
            topic: string;
        };
        answer: StoredTopic | null;
    };
    count_by_interval: {
        request: {
            topic?: string;
            prefix?: string;
            after: Id;
            through: Id;
            intervalNs: string;
            bucketNs?: string;
            originNs?: string;
            calendarUnit?: "month" | "year";
        };
        answer: [
            number: number,
            count: number,
            bytes: number
        ][];
    };
    history: {
        request: {
            span?: number | undefined;
            of?: Search | undefined;
        };
        answer: HistoryAnswer;
    };
}
interface StoredTopic {
    readonly createdId: Id;
    readonly firstId: Id | null;
    readonly firstSequence: number;
    readonly lastId: Id;
    readonly lastSequence: number;
    readonly bytes: number;
    readonly retention: Retention | null;
}
interface HistoryAnswer {
    readonly lastId: Id;
    readonly isImporting: boolean;
    readonly spans: readonly SpanRow[];
    readonly removals: LastRemovals | null;
}
interface LastRemovals {
    readonly removal: string;
    readonly redaction: string;
}
interface SpanRow {
    readonly number: number;
    readonly name: string;
    readonly afterId: Id;
    readonly firstId: Id;
    readonly changes: number;
    readonly edits: number;
    readonly loss?: {
        readonly fromId: Id;
        readonly hash: number;
    } | undefined;
}
interface RemoteOperations {
    find_remote_worker: {
        request: {
            id?: string;
            instance?: string;
            program?: string | undefined;
        };
        answer: FoundWorker;
    };
    add_remote_worker: {
        request: WorkerNames & {
            team: number;
            definition: string;
        };
        answer: FoundWorker;
    };
    dismiss_program: {
        request: {
            program: string;
        };
        answer: string[];
    };
    held_deliveries: {
        request: CursorName & {
            worker: string;
            numbers?: readonly number[] | undefined;
        };
        answer: Held[];
    };
    remote_step: {
        request: WorkerRequest & StepRequest & {
            worker: string;
            holder?: string | undefined;
            earliest?: Id | undefined;
            usedTo?: number;
            maxInFlight: number;
            actions: Readonly<Record<number, ActionRow>>;
            burials: readonly SettlementRow[];
        };
        answer: StepAnswer;
    };
}
interface WorkerNames {
    readonly id: string;
    readonly instance: string;
    readonly program?: string | undefined;
    readonly reusesName?: Flag;
}
interface FoundWorker {
    readonly id: string | null;
    readonly instance: string;
    readonly definition: string;
    readonly team: number;
    readonly lastNumber: number;
    readonly hasProgramLeft: boolean;
}
interface Held {
    readonly worker: string;
    readonly number: number;
    readonly token: string;
    readonly attempt: number;
    readonly isBegun: boolean;
    readonly id: Id;
    readonly topic: string;
    readonly sequence: number;
    readonly isReplay: boolean;
    readonly overdueMs?: number;
}
interface StepRequest {
    readonly begunTo?: number | undefined;
    readonly claim?: StepClaim | undefined;
    readonly lease?: string;
    readonly wanted?: number;
    readonly ahead?: number;
    readonly aheadMs?: number | undefined;
    readonly searches?: Flag;
    readonly shares?: Flag;
    readonly leaves?: number;
    readonly timesOut?: Flag;
    readonly burials?: readonly SettlementRow[];
}
interface StepClaim {
    readonly turn?: number | undefined;
    readonly received?: number | undefined;
    readonly returns?: Flag;
}
interface ActionRow extends Partial<Omit<SettlementRow, "action">> {
    readonly action: SettlementRow["action"] | "check";
    readonly isLost?: Flag;
}
interface WorkerStanding {
    readonly held: readonly number[];
    readonly expired: readonly number[];
    readonly lastNumber: number;
    readonly isHolder: boolean;
    readonly isPaused: boolean;
}
interface StepAnswer extends Omit<ConsumeAnswer, "fenced">, WorkerStanding {
    readonly fenced?: ConsumeAnswer["fenced"] | "forgotten";
    readonly overdue?: readonly Held[];
    readonly time: Id;
    readonly hadRoom: boolean;
    readonly timeoutInMs: number | null;
    readonly applied: readonly number[];
    readonly numbers: Readonly<Record<string, number>>;
}
interface RemovalOperations {
    trim: {
        request: TrimRequest;
        answer: TrimStep | null;
    };
    trim_topics: {
        request: {
            trims: readonly TrimRequest[];
        };
        answer: (TrimStep | null)[];
    };
    topics_with_trimmed_jobs: {
        request: {
            starts?: readonly TrimmedJobs[] | undefined;
        };
        answer: TrimmedJobs[];
    };
    release_trimmed_jobs: {
        request: TrimmedJobs;
        answer: Id | null;
    };
    set_retention: {
        request: {
            topic: string;
            retention: Retention | null;
        };
        answer: boolean;
    };
    retained_topics: {
        request: {
            after: string;
            limit: number;
        };
        answer: RetainedTopic[];
    };
    note_growth: {
        request: {
            throughId: Id;
        };
        answer: boolean;
    };
    due_topics: {
        request: {
            dueBy: Id;
            after: DuePosition | null;
            limit: number;
        };
        answer: {
            topics: RetainedTopic[];
            after: DuePosition | null;
        };
    };
    read_retention_clock: {
        request: NoRequest;
        answer: ClockReading;
    };
    write_retention_clock: {
        request: {
            version: number;
            tickedAt: Id;
            ranAt?: Id | undefined;
            state?: ClockState | undefined;
        };
        answer: boolean;
    };
    forget_deletions: {
        request: {
            before: Id;
        };
        answer: boolean;
    };
    begin_erasure: {
        request: ErasureTask & {
            name: string;
        };
        answer: ErasureState | null;
    };
    pass_waiting: {
        request: ErasureStep & {
            isCaller: boolean;
        };
        answer: ErasureState;
    };
    delete_events: {
        request: ErasureStep & {
            isCaller: boolean;
        };
        answer: ErasureState;
    };
    delete_topic_if: {
        request: {
            name: string;
            topic: string;
            lastId?: Id | undefined;
            ifUnused: boolean;
        };
        answer: {
            conflict?: DeletionConflict;
            erasure?: ErasureState;
        } | null;
    };
    erasure_page: {
        request: {
            afterId: Id;
            search?: Search;
            topics?: ErasureTask["topics"];
            origin?: string;
        };
        answer: {
            events: readonly EventToErase[];
            afterId: Id;
            isLast: boolean;
        };
    };
    redact_events: {
        request: ErasureStep & {
            events: readonly RedactedEvent[];
            nextId: Id;
        };
        answer: ErasureState;
    };
    end_erasure: {
        request: ErasureStep;
        answer: ErasureState;
    };
    pending_erasures: {
        request: {
            idleMs?: number | undefined;
        };
        answer: {
            name: string;
            topics: ErasureTask["topics"];
            options: string | null;
            state: ErasureState;
        }[];
    };
}
interface TrimRequest {
    readonly topic: string;
    readonly throughId: Id;
    readonly lastId?: Id | undefined;
    readonly retention?: Retention | undefined;
    readonly producerExpiryMs: number;
}
interface TrimStep {
    readonly count: number;
    readonly throughSequence: number;
    readonly heldBy: string | null;
    readonly isLast: boolean;
    readonly lastId: Id;
    readonly fromId?: Id;
}
interface TrimmedJobs {
    readonly topic: string;
    readonly fromId: Id;
}
interface RetainedTopic {
    readonly topic: string;
    readonly retention: Retention;
    readonly firstId: Id | null;
    readonly isTooLarge: boolean | null;
}
type DuePosition = readonly [
    heldBy: string,
    dueAt: Id,
    topic: string
];
interface ClockState {
    readonly aheadNs: string;
    readonly since: Id;
    readonly arrivals: readonly (readonly [
        id: Id,
        time: Id
    ])[];
}
interface ClockReading {
    readonly version: number;
    readonly tickedAt: Id | null;
    readonly ranAt: Id | null;
    readonly state: ClockState | null;
    readonly now: Id;
    readonly lastId: Id;
}
type DeletionConflict = {
    readonly lastId: Id;
} | {
    readonly isScheduled: true;
} | {
    readonly heldBy: string;
} | {
    readonly replayedTo: string;
};
interface ErasureTask {
    readonly topics: {
        readonly topic: string;
    } | {
        readonly prefix: string;
    };
    readonly options?: string | undefined;
}
interface ErasureStep {
    readonly name: string;
    readonly stage: ErasureProgress["stage"];
    readonly afterId: Id;
}
type ErasureState = ErasureProgress | ErasureResult;
interface ErasureProgress {
    readonly stage: "waiting" | "events" | "content";
    readonly beganAt: Id;
    readonly throughId: Id;
    readonly afterId: Id;
}
interface ErasureResult {
    readonly stage: "done";
    readonly count: number;
    readonly isWhole: boolean;
    readonly heldBy: string | null;
}
type EventToErase = readonly [
    id: Id,
    sequence: number,
    topic: string,
    type: string | null,
    tags: string[],
    metadata: string | null,
    hash: string
];
type RedactedEvent = readonly [
    id: Id,
    hash: string,
    tags: string,
    metadata: string | undefined
];
interface ReportOperations {
    report_projection: {
        request: Partial<Heartbeat$1> & {
            report: ReportColumns & {
                key: string;
                names: string;
            };
            countMax: number;
            lowerVersionMs: number;
            goneMessage: string;
        };
        answer: boolean;
    };
    note_projection_instance: {
        request: Heartbeat$1;
        answer: void;
    };
    remove_projection: {
        request: {
            key: string;
        };
        answer: void;
    };
    list_projections: {
        request: {
            stepsMax: number;
            eventsMax: number;
        };
        answer: ListedProjection[];
    };
}
interface Heartbeat$1 {
    readonly key: string;
    readonly instance: string;
    readonly isRunning: boolean;
    readonly silenceMs: number;
}
interface ReportColumns {
    readonly search: Search;
    readonly version: number;
    readonly last_id: Id | undefined;
    readonly state: string;
    readonly error: object | undefined;
    readonly message: string | undefined;
}
interface ListedProjection extends Pick<ProjectionDescription, "version" | "state" | "lag" | "isLagPartial" | "lagMs"> {
    readonly names: string;
    readonly lastId: Id;
    readonly updatedAt: Id;
    readonly isRunning: boolean | null;
    readonly error: ListedError | null;
    readonly message: string | null;
}
interface ListedError {
    readonly at: Id;
    readonly attempts: number;
    readonly event?: Omit<FailedEvent, "id"> & {
        readonly id: Id;
    };
}
interface ScheduleOperations {
    time_ms: {
        request: NoRequest;
        answer: number;
    };
    append_due: {
        request: Plans & {
            limit: number;
            bytesMax: number;
            passed: readonly string[];
            notify?: string | undefined;
            isAsked?: Flag;
        };
        answer: DueStep;
    };
    list_waiting: {
        request: ScheduledScope & {
            limit: number;
            bytesMax: number;
            afterMs: number;
            afterNumber: number;
        };
        answer: {
            nowMs: number;
            events: readonly ListedScheduled[];
        };
    };
    run_waiting: {
        request: {
            topic: string;
            key: string;
            place: string;
            plan?: Plan | undefined;
        };
        answer: RunOutcome;
    };
    remove_waiting: {
        request: {
            search: Search;
            dryRun: boolean;
            throughMs?: number | undefined;
            after: ScheduledName | null;
            limit: number;
        };
        answer: {
            count: number;
            after: ScheduledName | null;
        };
    };
}
interface Occurrence extends WaitingName {
    readonly atMs: number;
    readonly order: number;
    readonly recurrence: string | null;
}
interface Plan {
    readonly occurrence: string;
    readonly nextMs: number | undefined;
}
interface Plans {
    readonly plans: Record<string, Plan>;
    readonly plannedMs?: number;
}
interface DueStep {
    readonly count: number;
    readonly nowMs: number;
    readonly nextMs: number | null;
    readonly recurring: readonly Occurrence[];
}
interface ScheduledScope {
    readonly topic?: string | undefined;
    readonly key?: string | undefined;
    readonly prefix?: string | undefined;
}
interface ListedScheduled extends Occurrence {
    readonly type: string | null;
    readonly tags: string[];
    readonly metadata: string | null;
    readonly payload: string;
    readonly unless: string | null;
}
type ScheduledName = readonly [
    topic: string,
    key: string
];
interface TransferOperations extends ImportOperations, VerifyOperations {
    describe_import: {
        request: NoRequest;
        answer: {
            lastId: Id;
            imported: LastImport | null;
        };
    };
    events_in_ranges: {
        request: {
            topics: string;
            ranges: readonly (readonly SeekTarget[])[];
            limit: number;
        };
        answer: EventInRange[];
    };
}
interface ImportOperations {
    begin_import: {
        request: Owned & {
            logId: string;
            lastId: Id;
            formerOwner?: string | undefined;
        };
        answer: "changed" | "erasing" | "ownChanges" | null;
    };
    import_topics: {
        request: OwnedRows;
        answer: void;
    };
    check_import: {
        request: Owned & ImportCheck;
        answer: {
            lacking: string[];
        } | {
            refused: string;
            isDeleted: boolean;
        };
    };
    clear_records: {
        request: Owned;
        answer: boolean;
    };
    import_removals: {
        request: Owned & {
            after: string;
        };
        answer: string | null;
    };
    apply_topics: {
        request: Owned & {
            after: string;
        };
        answer: string | null;
    };
    import_deletions: {
        request: OwnedRows;
        answer: void;
    };
    import_redactions: {
        request: OwnedRows;
        answer: void;
    };
    import_events: {
        request: Owned & {
            lastId: Id;
            topics: Rows;
            payloads: string;
        };
        answer: {
            count: number;
            bytes: number;
        };
    };
    import_records: {
        request: Owned & {
            producers?: Rows;
            waiting?: Rows;
            projections?: Rows;
            retentions?: Rows;
        };
        answer: void;
    };
    import_cursors: {
        request: OwnedRows;
        answer: void;
    };
    import_deliveries: {
        request: OwnedRows & CursorName & {
            isReplay: boolean;
        };
        answer: void;
    };
    end_import: {
        request: Owned & {
            lastId: Id;
            pauseMs: number;
        };
        answer: void;
    };
}
interface VerifyOperations {
    verify_events: {
        request: VerifyRequest & {
            bytesMax: number;
        };
        answer: VerifiedPage;
    };
    verify_tags: {
        request: VerifyRequest;
        answer: VerifiedPage;
    };
    verify_cursors: {
        request: VerifyRequest;
        answer: VerifiedPage;
    };
    verify_topics: {
        request: VerifyRequest;
        answer: VerifiedPage;
    };
    verify_producers: {
        request: VerifyRequest;
        answer: VerifiedPage;
    };
}
type Rows = readonly unknown[];
interface Owned {
    readonly owner: string;
}
interface OwnedRows extends Owned {
    readonly rows: Rows;
}
interface LastImport {
    readonly logId: string;
    readonly owner: string;
    readonly isComplete: boolean;
    readonly point: string | null;
    readonly throughId: Id;
}
interface ImportCheck {
    readonly lastId: Id;
    readonly point: string;
    readonly spans: readonly SpanRow[];
    readonly firstSpan: number;
    readonly lackingMax: number;
}
type EventInRange = [
    range: number,
    id: Id,
    sequence: number,
    topic: string,
    type: string | null,
    tags: string[],
    metadata: string | null
];
interface VerifyRequest {
    readonly after?: Rows | undefined;
    readonly limit: number;
}
interface VerifiedPage {
    readonly count: number;
    readonly after: Rows;
    readonly problems: readonly [
        topic: string | null,
        key: string,
        message: string
    ][] | null;
}
interface Operations extends LogOperations, ReadOperations, CursorOperations, ConsumerOperations, RemoteOperations, ScheduleOperations, ReportOperations, RemovalOperations, TransferOperations {
}
type Operation = keyof Operations;
type RequestOf<Name extends Operation> = Operations[Name]["request"];
type AnswerOf<Name extends Operation> = Operations[Name]["answer"];
type RequestArgument<Name extends Operation, Given> = Record<never, never> extends RequestOf<Name> ? [
    request?: Exactly<RequestOf<Name>, Given>
] : [
    request: Exactly<RequestOf<Name>, Given>
];
type Exactly<Request, Given> = Given & Record<Exclude<keyof Given, keyof Request>, never>;
declare class Placing {
    #private;
    constructor(call: () => Promise<void>);
    run(): Promise<void>;
    tryToRun(): Promise<GoetheError | undefined>;
}
declare class Snapshot {
    #private;
    constructor(pool: PostgresPool, loan: Loan, schema: string, deadlineMs: number);
    read(text: string, values: unknown[]): Promise<Row[]>;
    end(): Promise<void>;
}
interface DatabaseOptions {
    readonly schema: string;
    readonly deadlineMs: number;
    readonly givenClock: Clock | undefined;
    readonly requireSameLog?: boolean;
}
interface WriteOptions {
    readonly provesWritable?: boolean;
    readonly locksCursors?: boolean;
}
type ReviewSchema = (database: Database) => Promise<{
    version: number;
    logId: string;
}>;
declare class Database {
    #private;
    readonly schema: string;
    readonly deadlineMs: number;
    readonly realClock: Clock;
    readonly placing: Placing;
    readonly caller: string;
    readonly demand: PoolDemand;
    constructor(pool: OpenedPool, { schema, deadlineMs, givenClock, requireSameLog }: DatabaseOptions, review: ReviewSchema);
    get pool(): OpenedPool["pool"];
    get schemaVersion(): number;
    get mayHavePending(): boolean;
    reviewSchema(): Promise<void>;
    requireSchema(needed: number, feature: string): Promise<void>;
    ask<Name extends Operation, Given extends RequestOf<Name>>(operation: Name, ...[request]: RequestArgument<Name, Given>): Promise<AnswerOf<Name>>;
    askCurrent<Name extends Operation, Given extends RequestOf<Name>>(lockIds: readonly number[] | undefined, operation: Name, ...[request]: RequestArgument<Name, Given>): Promise<AnswerOf<Name>>;
    change<Name extends Operation, Given extends RequestOf<Name>>(operation: Name, ...[request]: RequestArgument<Name, Given>): Promise<AnswerOf<Name>>;
    changeOnce<Name extends Operation, Given extends RequestOf<Name>>(operation: Name, ...[request]: RequestArgument<Name, Given>): Promise<AnswerOf<Name>>;
    read(text: string, values: unknown[]): Promise<Row[]>;
    readCurrent(lockIds: readonly number[] | undefined, selection: string, values: unknown[]): Promise<Row[]>;
    catchUp(): Promise<void>;
    write(text: string, valuesOf: () => unknown[], { provesWritable, locksCursors }?: WriteOptions): Promise<Row[]>;
    withConnection<Result>(work: (query: Query$1) => Promise<Result>): Promise<Result>;
    tryOnce<Result>(work: (query: Query$1) => Promise<Result>): Promise<Result>;
    noteServer({ isReadOnly }: {
        isReadOnly: boolean;
    }): void;
    snapshot(assertWanted: () => void): Promise<Snapshot>;
    newCall(): string;
    textOf(request: object): string;
    pause(delayMs: number): Promise<void>;
    close(): Promise<void>;
}
declare class Lifecycle {
    #private;
    get isClosed(): boolean;
    assertOpen(): void;
    onClose(end: () => unknown): () => void;
    finish<Result>(work: () => Promise<Result>): Promise<Result>;
    close(): Promise<void>;
}
interface Interest {
    readonly events?: {
        readonly topics: CheckedTopics;
        readonly match: CheckedQuery | undefined;
        readonly after: bigint;
    } | undefined;
    readonly change?: number | undefined;
    readonly cursor?: string | undefined;
}
interface StoredPart extends Pick<AppendPart, "topic" | "attributes"> {
    readonly lastId: bigint;
}
interface PollResult {
    readonly mark: bigint;
    readonly after: bigint;
    readonly hasMatch: boolean;
    readonly hasChange?: boolean;
}
interface Wait {
    readonly polled: Promise<PollResult | undefined>;
    cancel(): void;
}
interface WatcherContext {
    readonly database: Database;
    readonly lifecycle: Lifecycle;
    readonly pollIntervalMs: number;
    onWait(): void;
    onDue(dueInMs: number): void;
    onError(error: GoetheError): void;
}
declare class Watcher {
    #private;
    constructor(context: WatcherContext);
    wait(interest: Interest): Wait;
    poke(): void;
    noteAppended(parts: readonly StoredPart[]): void;
    noteChanged(cursor: string, change: number): void;
}
interface LogContext {
    readonly facts: LogFacts;
    readonly options: CheckedOptions;
    readonly database: Database;
    readonly lifecycle: Lifecycle;
    readonly watcher: Watcher;
    readonly clock: Clock;
    readonly emit: Emit;
}
interface CheckedAppend {
    readonly parts: readonly AppendPart[];
    readonly bytes: number;
}
interface Listeners {
    beforeCall(): Promise<unknown> | undefined;
    onUntidy(): void;
    onDue(dueInMs: number): void;
}
interface StoredCall {
    lastId: bigint;
    events: number;
    bytes: number;
    durationMs: number;
}
declare class AppendQueue {
    #private;
    readonly onStored: Set<(call: StoredCall) => void>;
    constructor(context: LogContext, listeners: Listeners);
    append({ parts, bytes }: CheckedAppend, signal: AbortSignalLike | undefined): Promise<Receipt[]>;
    get queuedBytes(): number;
    settled(): Promise<void>;
}
interface Start {
    readonly id: bigint;
    readonly awaitedSequence?: number | undefined;
    readonly lastSequence?: number | undefined;
}
declare class Positions {
    #private;
    constructor(database: Database);
    startOf(topic: string | undefined, position: CheckedPosition, backwards: boolean): Promise<Start>;
    lastId(): Promise<bigint>;
    completeEnd(): Promise<void>;
    findEnd<Result>(call: Promise<Result>): Promise<Result>;
    endsFound(): Promise<unknown> | undefined;
    checkUnit(id: bigint | undefined): Promise<void>;
}
interface RangeOptions extends Pick<ReaderBounds, "since" | "until"> {
    readonly match?: CheckedQuery | undefined;
    readonly to?: bigint | undefined;
    readonly limit: number;
    readonly sourceLimit?: number;
    readonly reverse?: boolean | undefined;
    readonly follow?: boolean | undefined;
    readonly signal?: AbortSignalLike | undefined;
}
declare class Readers {
    #private;
    readonly positions: Positions;
    constructor(context: LogContext);
    read(topics: ReadTopics, options: ReadOptions): DisposableReader;
    readFrom(topics: CheckedTopics, begin: () => CheckedPosition | Promise<CheckedPosition>, { match, to, since, until, limit, sourceLimit, reverse, follow, signal, }: RangeOptions): DisposableReader;
    seek(topic: string, { from, nearest, comparesTimes }: CheckedSeek): Promise<LogEvent | undefined>;
    find(topic: string, id: bigint): Promise<LogEvent | undefined>;
    get erasures(): number;
    noteErasure(): void;
}
interface LocalWorkers {
    around<Result>(name: CursorName, change: () => Promise<Result>): Promise<Result>;
}
interface Known {
    readonly name: CursorName;
    readonly team: number;
    readonly moves?: number | undefined;
    readonly wakes?: number | undefined;
    readonly isPaused?: boolean | undefined;
    readonly change: number;
    readonly events?: Interest["events"];
    readonly query?: Query;
    readonly claim?: Claim | undefined;
}
interface Claim {
    readonly limit: string;
    readonly instance: string;
    readonly heldSinceMs: number | undefined;
    readonly hasTimer?: boolean;
}
interface DueTimer {
    elapsedMs(): number;
    wakeAt(elapsedMs: number): void;
}
declare class Stop {
    isStopped: boolean;
    onStop: (() => void) | undefined;
    stop(): void;
}
declare class WakeUps {
    #private;
    constructor(context: LogContext);
    untilWoken(known: Known, stop: Stop, timer: DueTimer): Promise<void>;
    untilChange(interest: Interest, stop: Stop, checkMs?: number): Promise<PollResult | undefined>;
}
declare class Heartbeat {
    #private;
    constructor(database: Database);
    add({ topics, consumer }: CursorName, instance: string, wake: () => void): () => void;
}
interface ConsumerContext extends LogContext {
    readonly name: CursorName;
    readonly settings: CheckedConsumer;
    readonly readers: Readers;
    readonly wakeUps: WakeUps;
    readonly heartbeat: Heartbeat;
    appendDue(): Promise<void>;
}
interface Moment {
    readonly logMs: number;
    readonly realMs: number;
}
interface LeaseClocks {
    readonly context: Pick<LogContext, "clock" | "database">;
    readonly timeoutMs: number;
    now(): Moment;
}
interface Lease {
    readonly token: string;
    readonly stored: LogEvent;
    readonly attempt: number;
    readonly isBegun: boolean;
    readonly isReplay: boolean;
    readonly lastError: string | undefined;
    readonly askedAtMs: number;
}
interface Settlement {
    readonly lease: Lease;
    readonly action: "ack" | "bury" | "return" | "extend";
    readonly attempts: number;
    readonly delayMs?: number | undefined;
    readonly error?: string | undefined;
    readonly stack?: string | undefined;
    readonly deadLetter?: string | undefined;
    readonly onEnd?: ((error: GoetheError | undefined) => void) | undefined;
}
interface DeliveryOwner extends LeaseClocks {
    readonly context: ConsumerContext;
    readonly held: Set<LeasedDelivery>;
    send(settlement: Settlement): void;
    comesAgain(delivery: LeasedDelivery): boolean;
    watchForLosses(): void;
}
declare class LeasedDelivery extends DeliveryShell {
    #private;
    constructor(owner: DeliveryOwner, lease: Lease);
    giveBack(why: GoetheError): void;
    lose(why: GoetheError): void;
    protected onSignalRead(): void;
    protected sendSettlement(action: SettlingAction): Promise<void>;
    protected sendExtension(): void;
}
type Next = IteratorResult<Delivery, undefined>;
interface Program {
    readonly timeoutMs: number;
    readonly usesBatches: boolean;
    comesAgain(delivery: Delivery): boolean;
    onEnd(error: GoetheError | undefined): void;
}
declare class Worker implements DeliveryOwner {
    #private;
    readonly context: ConsumerContext;
    readonly name: CursorName;
    readonly timeoutMs: number;
    readonly held: Set<LeasedDelivery>;
    readonly asked: Promise<void>;
    readonly joined: Promise<void>;
    readonly left: Promise<void>;
    constructor(context: ConsumerContext, program: Program);
    next(): Promise<Next>;
    send(settlement: Settlement): void;
    now(): Moment;
    comesAgain(delivery: Delivery): boolean;
    watchForLosses(): void;
    stopAsking(): void;
    whileBusy(stop: Stop): Promise<void>;
    returnAhead(): void;
    end(error?: GoetheError): Promise<void>;
}
declare class PostgresConsumer extends ConsumerShell {
    #private;
    constructor(context: ConsumerContext, handlers: RunningHandlers, onStart: (worker: Worker) => void);
    run(handler: EventHandler, options?: RunOptions): Promise<void>;
    protected stopAsking(): void;
    protected nextDelivery(): Promise<IteratorResult<Delivery, undefined>>;
    protected waitUntilIdle(waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
    protected closeNow(): Promise<void>;
}
declare class Consumers implements LocalWorkers {
    #private;
    readonly holds: DeclaredHolds;
    constructor(log: object, context: LogContext, readers: Readers, appendDue: () => Promise<void>);
    cursor(topics: ReadTopics, consumer: string, options: CursorOptions | undefined, owner: CursorOwner): CursorApi;
    consumer(topics: ReadTopics, consumer: string, options: ConsumerOptions | undefined): PostgresConsumer;
    contextOf(topics: ReadTopics, consumer: string, options: ConsumerOptions | undefined): ConsumerContext;
    setHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean>;
    setPaused(topics: ReadTopics, consumer: string, isPaused: boolean): Promise<void>;
    retryNow(topics: ReadTopics, consumer: string, options: RetryNowOptions | undefined): Promise<RetryNowResult>;
    around<Result>({ topics, consumer }: CursorName, change: () => Promise<Result>, returnsAhead?: boolean): Promise<Result>;
}
declare class Erasures {
    #private;
    constructor(context: LogContext, readers: Readers);
    redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult>;
    deleteTopic(topic: string, conditions: DeleteConditions): Promise<void>;
    wait(options: ErasureOptions | undefined): Promise<void>;
    continueAbandoned(): Promise<void>;
}
type RunCause = "timer" | "appendDue" | "enforce";
declare class SharedTrims {
    #private;
    constructor(context: LogContext);
    get countMax(): number;
    step(request: TrimRequest): Promise<TrimStep | null>;
}
declare class Retentions {
    #private;
    heldMs: number;
    readonly known: KnownRetentions;
    constructor(context: LogContext, trims: SharedTrims, log: HoldingLog);
    set(topic: string, retention: Retention | null): Promise<void>;
    run(cause: RunCause): Promise<void>;
}
declare class ProjectionReports {
    #private;
    constructor(context: LogContext);
    store(topics: ReadTopics, name: string, report: ProjectionReport | null, options: ReportOptions | undefined): Promise<void>;
}
declare class DueEvents {
    #private;
    constructor(context: LogContext);
    append(): Promise<void>;
    settle(): Promise<void>;
    note(dueInMs: number): void;
    expect(): void;
}
declare class CommitWatch {
    #private;
    constructor(context: LogContext);
    add(xid: string): void;
    forget(xid: string): void;
}
declare class Imports {
    #private;
    constructor(context: LogContext, onEnd: () => void);
    run(source: AsyncIterable<Uint8Array>, options: ImportOptions): Promise<TransferResult>;
}
declare class Tidying {
    #private;
    constructor(context: LogContext, continueErasures: () => Promise<void>);
    run(): Promise<void>;
}
declare class LogParts {
    readonly context: LogContext;
    readonly tidying: Tidying;
    readonly dueEvents: DueEvents;
    readonly commits: CommitWatch;
    readonly reports: ProjectionReports;
    readonly appends: AppendQueue;
    readonly readers: Readers;
    readonly erasures: Erasures;
    readonly trims: SharedTrims;
    readonly retentions: Retentions;
    readonly consumers: Consumers;
    readonly imports: Imports;
    constructor(database: Database, facts: LogFacts, options: CheckedOptions, emit: Emit, log: HoldingLog);
    appendDue(): Promise<void>;
}
interface PostgresLogStatus {
    id: string;
    lastId: bigint;
    durability: Durability;
    indexIntervalMs: number;
    writable: boolean;
    isReplica?: true;
    pendingErasures: number;
}
type PostgresTransaction = ((strings: TemplateStringsArray, ...values: any[]) => PromiseLike<unknown>) | {
    query(text: string, values: any[]): PromiseLike<unknown>;
} | {
    executeQuery(query: any): PromiseLike<unknown>;
} | {
    raw(text: string, values: any[]): unknown;
} | {
    $queryRawUnsafe(text: string, ...values: any[]): PromiseLike<unknown>;
};
interface WithinOptions {
    visible?: "atCommit" | "afterCommit" | undefined;
}
interface Staged<Result> {
    readonly receipt: () => Promise<Result>;
}
interface Parts {
    readonly context: LogContext;
    readonly tidying: Tidying;
    readonly dueEvents: DueEvents;
    readonly commits: CommitWatch;
}
declare class TransactionLog {
    #private;
    constructor(parts: Parts, transaction: PostgresTransaction, options: WithinOptions | undefined);
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Staged<Receipt>>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Staged<Receipt[]>>;
    schedule(topic: string, event: Payload | NewEvent, options: ScheduleOptions): Promise<Staged<void>>;
    unschedule(topic: string, key: string): Promise<Staged<void>>;
    get read(): never;
}
declare const TypedEventEmitter: new () => PostgresLogEmitter;
declare class PostgresLog extends TypedEventEmitter implements EventLogApi {
    #private;
    readonly id: string;
    constructor(database: Database, facts: LogFacts, options: CheckedOptions);
    static partsOf(log: PostgresLog): LogParts;
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    schedule(topic: string, event: Payload | NewEvent, options: ScheduleOptions): Promise<void>;
    unschedule(topic: string, key: string): Promise<void>;
    within(transaction: PostgresTransaction, options?: WithinOptions): TransactionLog;
    scheduled(topics: TopicSelector, options?: ScheduledOptions): Promise<WaitingEvent[]>;
    runScheduled(topic: string, position: string): Promise<RunOutcome>;
    appendDue(): Promise<void>;
    read<Shape extends EventShape = never>(topics: ReadTopics, options?: ReadOptions): DisposableReader<EventOf<Shape>>;
    seek(topics: ReadTopics, position: PositionInput, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: ReadTopics, consumer: string, options?: CursorOptions): CursorApi;
    cursors(options?: CursorsOptions): Promise<CursorDescription[]>;
    consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): ConsumerApi;
    describeConsumer(topics: ReadTopics, consumer: string, options?: DescribeConsumerOptions): Promise<ConsumerDescription>;
    pauseConsumer(topics: ReadTopics, consumer: string): Promise<void>;
    resumeConsumer(topics: ReadTopics, consumer: string): Promise<void>;
    retryNow(topics: ReadTopics, consumer: string, options?: RetryNowOptions): Promise<RetryNowResult>;
    setHold(topics: ReadTopics, consumer: string, hold: boolean): Promise<boolean>;
    replayDeadLetters(topic: string, options?: ReplayOptions): Promise<ReplayResult>;
    settleDeadLetter(topic: string, id: bigint, action: DeadLetterAction, within?: readonly TopicSelector[]): Promise<boolean>;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    projections(): Promise<ProjectionDescription[]>;
    reportProjection(topics: ReadTopics, name: string, report: ProjectionReport | null, options?: ReportOptions): Promise<void>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    enforceRetention(): Promise<void>;
    deleteTopic(topic: string, options?: DeleteTopicArgument): Promise<void>;
    redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult>;
    waitForErasure(options?: ErasureOptions): Promise<void>;
    history(options?: HistoryOptions): Promise<HistoryResult>;
    verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep>;
    exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult>;
    importFrom(source: AsyncIterable<Uint8Array>, options?: ImportOptions): Promise<TransferResult>;
    status(): Promise<PostgresLogStatus>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
export { TransactionLog as T, PostgresLog as a, inspectDatabase as i, Consumers as k, Database as m };
export type { ConsumerContext as C, DatabaseState as D, InspectOptions as I, LogAudit as L, MissingRight as M, PostgresLogOptions as P, Staged as S, WithinOptions as W, LogState as b, PostgresLogEmitter as c, PostgresLogEventMap as d, PostgresLogStatus as e, PostgresTransaction as f, StepClaim as g, WorkerStanding as h, LogContext as j, WorkerNames as l, StoredCall as n };
