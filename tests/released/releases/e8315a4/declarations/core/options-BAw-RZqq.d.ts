import { P as Payload, N as NewEvent, U as AppendOptions, R as Receipt, b as AppendEntry, V as AppendAllOptions, W as EventShape, T as TopicSelector, m as ReadOptions, H as EventReader, X as EventOf, l as Position, S as SeekOptions, L as LogEvent, ab as CursorOptions, F as CursorApi, d as ConsumerOptions, aa as ConsumerApi, al as ReplayOptions, a2 as ReplayResult, p as TopicsOptions, C as ConsistencyOptions, Y as TopicDescription, Z as HistogramOptions, _ as HistogramBucket, ac as CursorsOptions, $ as CursorDescription, a0 as TrimOptions, M as TrimResult, n as RedactOptions, a1 as RedactResult, o as Retention, a3 as VerifyOptions, a4 as VerifyStep, B as ByteSink, h as ExportOptions, a5 as TransferResult, I as ImportOptions, r as Interval, O as GoetheError, ap as KeepFormat } from "./store-format-9B2nuilQ.js";
import { C as Clock } from "./clock-C8UYWNcJ.js";
interface EventLogApi {
    append(topic: string, payloads: Payload | NewEvent | readonly (Payload | NewEvent)[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    read<Shape extends EventShape = never>(topics: TopicSelector, options?: ReadOptions): EventReader<EventOf<Shape>>;
    seek(topic: string, position: Position, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topics: TopicSelector, consumer: string, options?: CursorOptions): CursorApi;
    consumer(topics: TopicSelector, consumer: string, options?: ConsumerOptions): ConsumerApi;
    replayDeadLetters(topic: string, options?: ReplayOptions): Promise<ReplayResult>;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    cursors(options?: CursorsOptions): Promise<CursorDescription[]>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
    redact(topics: TopicSelector, options: RedactOptions): Promise<RedactResult>;
    setRetention(topic: string, retention: Retention | null): Promise<void>;
    deleteTopic(topic: string): Promise<void>;
    verify(options?: VerifyOptions): AsyncIterableIterator<VerifyStep>;
    exportTo(sink: ByteSink, options?: ExportOptions): Promise<TransferResult>;
    importFrom(source: AsyncIterable<Uint8Array>, options?: ImportOptions): Promise<TransferResult>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
interface EventLogOptions {
    durability?: "fsync" | "os" | undefined;
    index?: {
        interval?: Interval | undefined;
    };
    eventBytesMax?: number | undefined;
    queueBytesMax?: number | undefined;
    recentBytesMax?: number | undefined;
    cacheBytesMax?: number | undefined;
    clockBehindMs?: number | undefined;
    retentionIntervalMs?: number | undefined;
    readOnly?: boolean | (() => GoetheError) | undefined;
    keepFormat?: KeepFormat | undefined;
    clock?: Clock | undefined;
    retentionNow?: (() => bigint) | undefined;
    trustClock?: boolean | undefined;
}
export type { EventLogOptions as E, EventLogApi as a };
