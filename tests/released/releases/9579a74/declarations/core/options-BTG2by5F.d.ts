import { r as AppendOptions, o as Receipt, a as AppendEntry, s as AppendAllOptions, T as TopicSelector, R as ReadOptions, l as EventReader, P as Position, S as SeekOptions, L as LogEvent, N as CursorOptions, j as CursorApi, c as ConsumerOptions, M as ConsumerApi, e as TopicsOptions, C as ConsistencyOptions, t as TopicDescription, H as HistogramOptions, v as HistogramBucket, O as CursorsOptions, w as CursorDescription, x as TrimOptions, p as TrimResult, d as Retention, V as VerifyOptions, y as VerifyStep, B as ByteSink, E as ExportOptions, z as TransferResult, I as ImportOptions, f as Interval, G as GoetheError } from "./errors-D7LXlVQk.js";
import { C as Clock } from "./clock-9CJvtKIW.js";
interface EventLogApi {
    append(topic: string, payloads: Uint8Array | readonly Uint8Array[], options?: AppendOptions): Promise<Receipt>;
    appendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): Promise<Receipt[]>;
    read(topics: TopicSelector, options?: ReadOptions): EventReader;
    seek(topic: string, position: Position, options?: SeekOptions): Promise<LogEvent | undefined>;
    cursor(topic: string, consumer: string, options?: CursorOptions): CursorApi;
    consumer(topic: string, consumer: string, options?: ConsumerOptions): ConsumerApi;
    topics(options?: TopicsOptions): Promise<string[]>;
    describe(topic: string, options?: ConsistencyOptions): Promise<TopicDescription>;
    histogram(topics: TopicSelector, options?: HistogramOptions): Promise<HistogramBucket[]>;
    cursors(options?: CursorsOptions): Promise<CursorDescription[]>;
    trim(topic: string, options: TrimOptions): Promise<TrimResult>;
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
    clockBehindMs?: number | undefined;
    retentionIntervalMs?: number | undefined;
    readOnly?: boolean | (() => GoetheError) | undefined;
    clock?: Clock | undefined;
}
export type { EventLogOptions as E, EventLogApi as a };
