import { EventLogApi, OwnDeleteOptions, LogEvent, Consistency, AbortSignalLike, Clock, GoetheError, GoetheErrorCode } from "@goethe/core";
import { IncomingHttpHeaders } from "node:http";
interface Producer {
    readonly id: string;
    readonly epoch: number;
    readonly seq: number;
}
interface Place {
    readonly id: bigint;
    readonly sequence: number;
}
declare function offsetOf({ id, sequence }: Place): string;
interface StreamLog extends EventLogApi {
    confirm(): Promise<void>;
    deleteTopic(topic: string, options?: OwnDeleteOptions): Promise<void>;
}
declare class LastingGaps {
    #private;
    count(topic: string, { id, epoch, seq }: Producer, expected: number, now: bigint): boolean;
}
interface StreamRecord {
    readonly contentType: string;
    readonly ttlSeconds?: number | undefined;
    readonly expiresAt?: string | undefined;
    readonly expiresOnlyMarked?: true | undefined;
    readonly isClosed?: true | undefined;
    readonly closedBy?: Producer | undefined;
    readonly fork?: Fork | undefined;
    readonly inherited?: readonly Inherited[] | undefined;
    readonly start?: string | undefined;
    readonly forks?: number | undefined;
    readonly deleted?: "kept" | "removed" | undefined;
    readonly end?: string | undefined;
}
interface Fork {
    readonly source: string;
    readonly offset: string;
    readonly subOffset: number;
}
interface Inherited {
    readonly topic: string;
    readonly after: string;
    readonly through: string;
}
declare function isStreamRecord(change: LogEvent): boolean;
interface Stream {
    readonly topic: string;
    readonly presence: "present" | "kept" | "absent";
    readonly isExpired: boolean;
    readonly record: StreamRecord;
    readonly changed: Place;
    readonly last: Place;
    readonly createdId: bigint | undefined;
    readonly touchedAt: bigint;
    readonly usedAt: bigint;
}
declare class Streams {
    #private;
    readonly log: StreamLog;
    readonly now: () => bigint;
    readonly gaps: LastingGaps;
    constructor(log: StreamLog, now: () => bigint);
    load(topic: string): Promise<Stream>;
    present(topic: string): Promise<Stream>;
    readable(topic: string, { from, consistency }: {
        from?: Place | undefined;
        consistency: Consistency;
    }): Promise<Stream>;
    decide<Result>(decide: () => Promise<Result>, isUnwritten?: (result: Result) => boolean): Promise<Result>;
    touch({ topic, record, usedAt }: Stream): void;
    lastOf(topic: string): Promise<Place>;
}
declare function tailOf({ record, last }: Stream): Place;
interface Writer {
    readonly producer: Producer | undefined;
    readonly streamSeq: string | undefined;
}
declare class TopicLocks {
    #private;
    together<Result>(topic: string, work: () => Promise<Result>): Promise<Result>;
    alone<Result>(topic: string, work: () => Promise<Result>): Promise<Result>;
}
interface AppendRequest extends Writer {
    readonly topic: string;
    readonly contentType: string;
    readonly charset: string | undefined;
    readonly onMessage: () => void;
    readonly body: Uint8Array;
    readonly closes: boolean;
    readonly signal: AbortSignalLike;
}
interface Appended {
    readonly next: Place;
    readonly isClosed: boolean;
    readonly producer: Producer | undefined;
    readonly isNew: boolean;
    readonly isWritten: boolean;
}
declare function appendToStream(streams: Streams, locks: TopicLocks, request: AppendRequest): Promise<Appended>;
type Expiry = Pick<StreamRecord, "expiresAt" | "ttlSeconds">;
interface ForkRequest {
    readonly source: string;
    readonly offset: Place | undefined;
    readonly subOffset: number;
}
interface CreateRequest {
    readonly topic: string;
    readonly contentType: string | undefined;
    readonly charset: string | undefined;
    readonly onMessage: () => void;
    readonly expiry: Expiry;
    readonly mayDelete: boolean;
    readonly isClosed: boolean;
    readonly fork: ForkRequest | undefined;
    readonly body: Uint8Array;
}
interface Created {
    readonly contentType: string;
    readonly next: Place;
    readonly isClosed: boolean;
    readonly isNew: boolean;
}
declare function createStream(streams: Streams, locks: TopicLocks, request: CreateRequest): Promise<Created>;
declare function deleteStream(streams: Streams, locks: TopicLocks, topic: string): Promise<string[]>;
interface Page {
    readonly events: readonly LogEvent[];
    readonly next: Place;
    readonly isUpToDate: boolean;
}
interface PageOptions {
    readonly signal?: AbortSignalLike | undefined;
    readonly eventsMax?: number | undefined;
}
declare function pageOf(log: StreamLog, stream: Stream, from: Place, { signal, eventsMax }?: PageOptions): Promise<Page>;
interface WatchOptions {
    readonly clock: Clock;
    readonly quietMs: number;
    readonly signal: AbortSignalLike;
}
interface LivePage extends Page {
    readonly isClosed: boolean;
}
declare function livePages(streams: Streams, stream: Stream, from: Place, options: WatchOptions): AsyncGenerator<LivePage | undefined>;
declare class SsePages {
    #private;
    constructor(contentType: string);
    textOf({ events, next, isUpToDate, isClosed }: LivePage, cursor: number): string;
}
interface StreamCleanerOptions {
    readonly streams: Streams;
    readonly log: StreamLog;
    readonly clock: Clock;
    readonly logger: {
        warn(fields: object, message: string): void;
    };
    isWritable(): boolean;
}
declare class StreamCleaner {
    #private;
    constructor(options: StreamCleanerOptions);
    findsStreams(): Promise<boolean>;
    start(): void;
    stop(): void;
    clean(topics: readonly string[]): Promise<void>;
}
declare function cursorAfter(seen: string | undefined, now: bigint): number;
declare function isTextStream(contentType: string): boolean;
declare function bodyOf(contentType: string, events: readonly LogEvent[]): Buffer;
declare class StreamRefusal extends Error {
    readonly status: number;
    readonly headers: Readonly<Record<string, string>>;
    readonly error: GoetheError;
    constructor(status: number, code: GoetheErrorCode, message: string, headers?: Readonly<Record<string, string>>);
}
declare function contentTypeOfStream(headers: IncomingHttpHeaders): string | undefined;
declare function closes(headers: IncomingHttpHeaders): boolean;
declare function expiryOf(headers: IncomingHttpHeaders): Expiry;
declare function forkOf(headers: IncomingHttpHeaders): ForkRequest | undefined;
declare function producerOf(headers: IncomingHttpHeaders): Producer | undefined;
declare function streamSeqOf(headers: IncomingHttpHeaders): string | undefined;
declare function placeOf(offset: string, name: string): Place;
declare function topicOfPath(path: string): string;
export { SsePages, StreamCleaner, StreamRefusal, Streams, TopicLocks, TopicLocks as Turns, appendToStream, bodyOf, closes, contentTypeOfStream, createStream, cursorAfter, deleteStream, expiryOf, forkOf, isStreamRecord, isTextStream, livePages, offsetOf, pageOf, placeOf, producerOf, streamSeqOf, tailOf, topicOfPath };
export type { LivePage, Place, Stream, StreamLog };
