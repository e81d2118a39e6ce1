import { A as AbortSignalLike, R as ReadTopics, L as LogEvent, D as DisposableReader } from "./read-api-CKI4iON8.js";
import { B as BasicLogApi, D as Delivery, C as ConsumerApi, a as EventHandler, R as RunOptions, b as IdleOptions, c as CloseConsumerOptions, d as ConsumerOptions, e as CursorOptions, f as CommittedEvent, g as EventReference } from "./api-BDzZlhjq.js";
import { C as Clock } from "./clock-CQl-z6gy.js";
import { C as ConsumerSettings, R as RunningHandlers, a as CursorOwner, b as CursorTopics, c as CheckedTopics, B as BlockRange, D as Drain } from "./collect-events-C3s3jfFS.js";
import { G as GoetheError } from "./errors-DpqNbtks.js";
import { C as CheckedQuery } from "./event-query-CbioObqY.js";
interface CursorReadBounds {
    limit: number;
    follow: boolean;
    signal: AbortSignalLike | undefined;
    to?: bigint | undefined;
}
type CheckedSettings = Pick<ConsumerSettings, "deadLetter" | "onWarning" | "limit" | "limitEach" | "maxInFlight" | "start">;
type CheckedLog = Pick<BasicLogApi, "describe"> & Partial<Pick<BasicLogApi, "read">>;
interface HandlerOrder {
    readonly handlers: RunningHandlers;
    readonly orderBy: string | undefined;
}
type ShellSettings = CheckedSettings & Partial<Pick<ConsumerSettings, "start" | "inheritProgress" | "signal" | "retryDelayMs" | "maxAttempts">>;
declare abstract class ConsumerShell<Delivered extends Delivery = Delivery> implements ConsumerApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(topic: string, consumer: string, clock: Clock, ackTimeoutMs: number, order?: HandlerOrder, settings?: ShellSettings);
    static checked<Worker extends ConsumerShell<any>>(log: CheckedLog, worker: Worker, owner?: CursorOwner): Worker;
    [Symbol.asyncIterator](): AsyncIterableIterator<Delivered>;
    run(handler: EventHandler, options?: RunOptions): Promise<void>;
    idle(options?: IdleOptions): Promise<void>;
    close(options?: CloseConsumerOptions): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
    protected get usesRun(): boolean;
    protected get usesBatches(): boolean;
    protected get startsTogether(): boolean;
    protected get concurrency(): number | undefined;
    protected inFlightMax(maxInFlight: number): number;
    protected get serverTimeoutMs(): number;
    protected comesAgain({ attempt }: Delivery, { maxAttempts }: ConsumerOptions): boolean;
    protected runsAlone({ lastAttemptAlone, deadLetter, }: Pick<ConsumerOptions, "lastAttemptAlone" | "deadLetter">): boolean;
    protected abstract nextDelivery(): Promise<IteratorResult<Delivered, undefined>>;
    protected abstract waitUntilIdle(waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
    protected stopAsking?(): void;
    protected abstract closeNow(): Promise<void>;
}
declare function consumerClosedError(): GoetheError;
interface OwnCursorOptions extends CursorOptions {
    session?: number | undefined;
    point?: string | undefined;
}
declare function checkCursor(topics: ReadTopics, consumer: string, hold: unknown): CursorTopics;
declare function checkReference(event: CommittedEvent, topics: string): EventReference;
interface ReaderBounds {
    reverse: boolean;
    limit: number;
    match?: CheckedQuery | undefined;
    withoutCopiesIn?: CheckedTopics | undefined;
    to: bigint | undefined;
    since?: bigint | undefined;
    until?: bigint | undefined;
    signal?: AbortSignalLike | undefined;
}
interface EventRange<Self> {
    readonly count: number;
    readonly lastId: bigint;
    readonly heldBytes: number;
    readonly isShared: boolean;
    events(): LogEvent[];
    within(firstId: bigint, lastId: bigint): Self;
    matching(query: CheckedQuery): Self;
    withoutCopies(topics: CheckedTopics): Self;
    first(count: number): Self;
    last(count: number): Self;
}
interface AnyRange extends EventRange<AnyRange> {
}
interface RangeSource<Range = BlockRange> {
    next(): Promise<Range[] | undefined>;
    close(): Promise<void>;
    readonly isStale?: boolean;
    readonly isTorn?: boolean;
    rewind?(id: bigint): void;
}
type OpenSource<Range = BlockRange> = (iteration: {
    readonly hasEnded: boolean;
}) => Promise<RangeSource<Range>>;
interface RemovalFeed {
    listener: {
        noteRemoval(topic: string, isErasure: boolean): void;
        clear(): void;
    } | undefined;
    readonly isSettled: boolean;
    settle(): Promise<void>;
    mark(): number;
    hasSince(mark: number, topics: CheckedTopics): boolean;
}
declare class Reader<Event extends LogEvent = LogEvent, Range extends EventRange<Range> = BlockRange> implements DisposableReader<Event> {
    #private;
    hasTornBlocks?: boolean;
    removals?: RemovalFeed;
    known?: () => Range[] | undefined;
    constructor(open: OpenSource<Range>, bounds: ReaderBounds, _unused?: unknown);
    [Symbol.asyncIterator](): AsyncIterableIterator<Event>;
    batches(): AsyncIterableIterator<Event[]>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
    blocks(): AsyncGenerator<Range[]>;
    load(_bytesMax: number): LogEvent[] | undefined | Promise<LogEvent[] | undefined>;
    toArray(drain: Drain | undefined): Promise<Event[]>;
    toArray(): Promise<Event[]>;
}
export { ConsumerShell as a, Reader as d, checkCursor as e, checkReference as f, consumerClosedError as g };
export type { AnyRange as A, CursorReadBounds as C, EventRange as E, HandlerOrder as H, OwnCursorOptions as O, ReaderBounds as R, OpenSource as b, RangeSource as c, RemovalFeed as h };
