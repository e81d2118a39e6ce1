import { a as GoetheErrorCode, G as GoetheError } from "./errors-DpqNbtks.js";
import { Q as QueryTerms } from "./event-query-CbioObqY.js";
interface BucketStatus {
    url: string;
    role: "writer" | "replica" | "stopped";
    acknowledges: boolean;
    behindMs: number;
    behindBytes: number;
    restorableFrom: Date | undefined;
    error: {
        code: GoetheErrorCode;
        message: string;
    } | undefined;
}
interface LogBucket {
    flush(): Promise<void>;
    purge(): Promise<void>;
    status(): BucketStatus;
}
interface ImmediateAccess<Operation> {
    getNow?(keys: readonly Uint8Array[], borrows?: boolean, checked?: Uint8Array): (Uint8Array | undefined)[] | undefined;
    partsOf?(value: Uint8Array): ((from: number, to: number) => Uint8Array | undefined) | undefined;
    writeNow?(operations: readonly Operation[], sync: boolean): boolean;
    nextTurn?(wasLone: boolean): Promise<void> | undefined;
    dueTurn?(): Promise<void> | undefined;
}
interface OwnFiles {
    onFailure?(listener: (error: GoetheError) => void): () => void;
    checkPlace?(): void;
    checkTables?(): Promise<void>;
    verifyFiles?(): AsyncIterable<{
        file: string;
        message: string;
        isFatal: boolean;
    }>;
}
interface Segments {
    readonly space?: SegmentSpace | undefined;
    readonly lacksSegments?: boolean | undefined;
    sync?(): Promise<void>;
    compress?(content: Uint8Array): Promise<Uint8Array>;
    uncompress?(bytes: Uint8Array): Promise<Uint8Array | undefined>;
    erase?(releaseJournal?: () => Promise<void>): Promise<boolean>;
    onKeptSpace?(listener: () => void): () => void;
}
interface SegmentSpace {
    bytes: number;
    usedBytes: number;
    reclaimedBytes: number;
    damaged: number;
}
interface Replica<Local> {
    confirm?(): Promise<void>;
    readonly localCopy?: {
        readonly database: Local;
        readonly prefix: Uint8Array;
        readonly keepAlive?: (wait: Promise<unknown>) => void;
        releaseJournal?(): Promise<void>;
        onDamage?(error: GoetheError): void;
    };
}
interface BucketCopy {
    readonly bucket?: LogBucket | undefined;
    beginClose?(): void;
    whenReplaced?(listener: (reason: GoetheError) => Promise<void>): void;
    readonly isOffline?: boolean;
    readonly removeLocally?: ((keys: readonly Uint8Array[]) => Promise<void>) | undefined;
}
interface IndexedEvents {
    eventIndex?(prefix: Uint8Array): EventIndex | undefined;
}
interface EventIndex {
    readonly builtBlocks: number | undefined;
    find(search: EventSearch): FoundEvents | undefined | Promise<FoundEvents | undefined>;
    findNow(search: EventSearch): FoundEvents | undefined;
    partsOf?(topic: string, blockId: bigint): ReadPart | undefined;
}
type ReadPart = (offset: number, bytes: Uint8Array) => boolean;
interface EventSearch {
    readonly topic: string | undefined;
    readonly items: readonly QueryTerms[] | undefined;
    readonly from: bigint;
    readonly reverse: boolean;
    readonly limit: number;
    readonly hitsMax?: number | undefined;
    readonly withBytes: boolean;
}
interface FoundEvents {
    readonly hits: readonly Hit[];
    readonly next: bigint | undefined;
}
interface Hit {
    readonly id: bigint;
    readonly blockId: bigint;
    readonly topicCode: bigint;
    readonly length?: number;
    readonly bytes: Uint8Array | undefined;
}
interface Database extends ImmediateAccess<ByteOperation>, IndexedEvents, OwnFiles, Segments, Replica<Database>, BucketCopy {
    readonly supports: DatabaseFeatures;
    readonly status: string;
    open(): Promise<void>;
    close(): Promise<void>;
    get(key: Uint8Array, options: DatabaseReadOptions): Promise<unknown>;
    getMany(keys: Uint8Array[], options: DatabaseReadOptions): Promise<unknown[]>;
    iterator(options: DatabaseRangeOptions): DatabaseIterator;
    snapshot(): DatabaseSnapshot;
    batch(): DatabaseBatch;
    keyEncoding(): {
        readonly name: string;
    };
    valueEncoding(): {
        readonly name: string;
    };
    on(event: "write", listener: (operations: WrittenOperation[]) => void): unknown;
    off(event: "write", listener: (operations: WrittenOperation[]) => void): unknown;
    on(event: "closed", listener: () => void): unknown;
    off(event: "closed", listener: () => void): unknown;
    approximateSize?(start: Uint8Array, end: Uint8Array, options: EncodingOptions): Promise<number>;
    compactRange?(start: Uint8Array, end: Uint8Array, options: EncodingOptions & {
        erases?: boolean;
    }): Promise<void>;
}
interface AnyDatabase extends Omit<Database, "supports" | "snapshot"> {
    readonly supports: Omit<DatabaseFeatures, "events"> & {
        readonly events?: object;
    };
    snapshot?(): DatabaseSnapshot;
}
interface DatabaseFeatures {
    readonly encodings: {
        readonly view?: boolean;
        readonly buffer?: boolean;
    };
    readonly events?: {
        readonly write?: boolean;
    };
    readonly permanence?: boolean;
    readonly explicitSnapshots?: boolean;
    readonly createIfMissing?: boolean;
    readonly orderedBatches?: boolean;
    readonly segments?: boolean;
    readonly confirm?: boolean;
}
interface EncodingOptions {
    keyEncoding?: string | object | undefined;
    valueEncoding?: string | object | undefined;
}
interface DatabaseReadOptions extends EncodingOptions {
    snapshot?: DatabaseSnapshot | undefined;
    emptyIfDamaged?: boolean | undefined;
}
interface DatabaseRangeOptions extends DatabaseReadOptions {
    gt?: Uint8Array | undefined;
    gte?: Uint8Array | undefined;
    lt?: Uint8Array | undefined;
    lte?: Uint8Array | undefined;
    reverse?: boolean | undefined;
    limit?: number | undefined;
    values?: boolean | undefined;
}
interface DatabaseIterator {
    next(): Promise<unknown>;
    nextv(size: number): Promise<unknown[]>;
    close(): Promise<void>;
}
interface DatabaseSnapshot {
    close(): Promise<void>;
}
interface DatabaseBatch {
    put(key: unknown, value: unknown, options?: OperationOptions): unknown;
    del(key: unknown, options?: OperationOptions): unknown;
    setBytes?(operations: readonly ByteOperation[]): boolean;
    write(options: {
        sync: boolean;
    }): Promise<void>;
    close(): Promise<void>;
}
interface OperationOptions extends EncodingOptions {
    sublevel?: AnyDatabase | undefined;
    replaces?: boolean | undefined;
    within?: Uint8Array | undefined;
    checksum?: number | undefined;
}
type ByteOperation = {
    type: "put";
    key: Uint8Array;
    value: Uint8Array;
    options?: OperationOptions;
} | {
    type: "del";
    key: Uint8Array;
    options?: OperationOptions;
};
interface WrittenOperation {
    type: string;
    encodedKey?: unknown;
    encodedValue?: unknown;
    isReleased?: boolean | undefined;
    isResult?: boolean | undefined;
}
export type { AnyDatabase as A, BucketStatus as B, DatabaseSnapshot as D, EventIndex as E, FoundEvents as F, Hit as H, LogBucket as L, OperationOptions as O, SegmentSpace as S, WrittenOperation as W, Database as a, EventSearch as b, DatabaseBatch as c, DatabaseFeatures as d, DatabaseIterator as e, DatabaseRangeOptions as f, DatabaseReadOptions as g, EncodingOptions as h };
