import { SegmentSpace, Database, EventLogOptions, GoetheError, EventLog } from "@goethe/core";
import { AbstractChainedBatch, AbstractIterator, AbstractIteratorOptions, AbstractSeekOptions, AbstractLevel, AbstractSnapshot } from "abstract-level";
declare function checkMemberDirectory(directory: string): Promise<void>;
type Operation = {
    readonly type: "put";
    readonly key: Uint8Array;
    readonly value: Uint8Array;
    readonly checksum?: number | undefined;
    readonly within?: Uint8Array | undefined;
} | {
    readonly type: "del";
    readonly key: Uint8Array;
};
interface Place {
    readonly segment: number;
    readonly offset: number;
    readonly length: number;
    readonly checksum: number;
}
declare class Pointers {
    #private;
    constructor(mark: Uint8Array);
    isMarked(value: Uint8Array): boolean;
    encode({ segment, offset, length, checksum }: Place): Uint8Array;
    decode(value: Uint8Array): Place | undefined;
}
declare class Readers {
    #private;
    enter(): number;
    leave(generation: number): void;
    afterAll(run: () => Promise<void>): void;
    left(): Promise<void>;
    settled(): Promise<void>;
}
declare class Pace {
    #private;
    constructor(slowMs: number);
    try<Result>(run: () => Result): Result | undefined;
}
declare class Segment {
    #private;
    readonly number: number;
    readonly path: string;
    readonly salt: number;
    end: number;
    durable: number;
    live: number;
    hasUnused: boolean;
    isDamaged: boolean;
    constructor(path: string, number: number, mark: Uint8Array, reads: Pace);
    get isOpen(): boolean;
    get isIdle(): boolean;
    append(parts: readonly Uint8Array[], { bytes, sync, segmentBytes }: {
        bytes: number;
        sync: boolean;
        segmentBytes: number;
    }): Promise<void>;
    sync(end?: number): Promise<void>;
    syncAll(): Promise<void>;
    read(offset: number, length: number): Promise<Buffer>;
    readNow(offset: number, length: number): Buffer | undefined;
    overwrite(offset: number, bytes: Uint8Array): Promise<void>;
    trim(): Promise<void>;
    cut(offset: number): Promise<void>;
    close(): Promise<void>;
}
interface Position {
    readonly segment: number;
    readonly offset: number;
    readonly group: number;
}
interface SegmentFacts {
    readonly number: number;
    readonly end?: number;
    readonly live: number;
    readonly hasUnused: boolean;
}
interface StoreState {
    readonly mark: Uint8Array;
    readonly flushed: Position;
    readonly isClean: boolean;
    readonly mustErase: boolean;
    readonly eraseBefore?: number | undefined;
    readonly segments: readonly SegmentFacts[];
}
declare class Segments {
    #private;
    readonly directory: string;
    readonly readers: Readers;
    private constructor();
    static open(directory: string, { mark, flushed, isClean, segments: known }: StoreState, isNew: boolean): Promise<Segments>;
    get current(): Segment | undefined;
    get isSyncedBefore(): boolean;
    get all(): Segment[];
    get space(): SegmentSpace;
    get facts(): SegmentFacts[];
    find(number: number): Segment | undefined;
    sync(): Promise<void>;
    prepare(): void;
    begin(): Promise<Segment>;
    drop(segments: readonly Segment[]): Promise<void>;
    has(number: number): boolean;
    detach(segments: readonly Segment[]): void;
    remove(segments: readonly Segment[]): void;
    close(): Promise<void>;
}
type WriteOperation = Operation & {
    readonly replaces?: boolean | undefined;
};
type ByteOperations = Parameters<NonNullable<ReturnType<Database["batch"]>["setBytes"]>>[0];
declare class SegmentBatch<K, V> extends AbstractChainedBatch<SegmentLevel<K, V>, K, V> {
    #private;
    constructor(level: SegmentLevel<K, V>, write: (operations: readonly WriteOperation[], sync: boolean) => Promise<void>);
    setBytes(operations: ByteOperations): boolean;
    write(options?: {
        sync?: boolean;
    }): Promise<void>;
    _put(key: Uint8Array, value: Uint8Array, { replaces, checksum }: {
        replaces?: boolean;
        checksum?: number;
    }): void;
    _del(key: Uint8Array): void;
    _clear(): void;
    _write({ sync }: {
        sync?: boolean;
    }): Promise<void>;
}
declare class ValueReader {
    #private;
    constructor(segments: Segments, pointers: Pointers);
    placeOf(stored: Uint8Array | undefined): Place | undefined;
    resolve<Stored extends Uint8Array | undefined>(stored: readonly Stored[]): Promise<Stored[]>;
}
type Entry = [
    key: Uint8Array,
    value: Uint8Array
];
type Below = AbstractIterator<any, Uint8Array, Uint8Array>;
declare class SegmentIterator<K, V> extends AbstractIterator<SegmentLevel<K, V>, K, V> {
    #private;
    constructor(level: SegmentLevel<K, V>, below: Below | Promise<Below>, values: ValueReader, options: AbstractIteratorOptions<Uint8Array, Uint8Array> & {
        highWaterMarkBytes?: number;
    }, leave: () => void);
    _next(): Promise<Entry | undefined>;
    _nextv(size: number): Promise<Entry[]>;
    _seek(target: Uint8Array, _options: AbstractSeekOptions<Uint8Array>): void;
    _close(): Promise<void>;
}
interface SegmentLevelOptions {
    keyEncoding?: string | undefined;
    valueEncoding?: string | undefined;
    createIfMissing?: boolean | undefined;
    errorIfExists?: boolean | undefined;
    largeBytes?: number | undefined;
    segmentBytes?: number | undefined;
    writtenOnce?: readonly string[] | undefined;
    isLocked?: boolean | undefined;
}
type Bytes = Uint8Array;
type PrivateOperation = {
    type: "put";
    key: Bytes;
    value: Bytes;
} | {
    type: "del";
    key: Bytes;
};
type IteratorOptions = AbstractIteratorOptions<Bytes, Bytes>;
interface KeyOptions {
    keyEncoding?: string | object | undefined;
}
interface ReadOptions {
    snapshot?: AbstractSnapshot | undefined;
}
declare class SegmentLevel<K = string, V = string> extends AbstractLevel<Bytes, K, V> {
    #private;
    readonly location: string;
    constructor(location: string, { largeBytes, segmentBytes, writtenOnce, isLocked, ...options }?: SegmentLevelOptions);
    get space(): SegmentSpace | undefined;
    _open({ createIfMissing, errorIfExists, }: {
        createIfMissing: boolean;
        errorIfExists: boolean;
    }): Promise<void>;
    _close(): Promise<void>;
    _get(key: Bytes, { snapshot }: ReadOptions): Promise<Bytes | undefined>;
    _getMany(keys: Bytes[], { snapshot }: ReadOptions): Promise<(Bytes | undefined)[]>;
    _has(key: Bytes, { snapshot }: ReadOptions): Promise<boolean>;
    _hasMany(keys: Bytes[], { snapshot }: ReadOptions): Promise<boolean[]>;
    _iterator(options: IteratorOptions): SegmentIterator<K, V>;
    _snapshot(options: object): SegmentSnapshot;
    _put(key: Bytes, value: Bytes, options: {
        sync?: boolean;
    }): Promise<void>;
    _del(key: Bytes, options: {
        sync?: boolean;
    }): Promise<void>;
    _batch(operations: readonly PrivateOperation[], { sync }: {
        sync?: boolean;
    }): Promise<void>;
    _chainedBatch(): SegmentBatch<K, V>;
    _clear(options: IteratorOptions): Promise<void>;
    sync(): Promise<void>;
    approximateSize<Key = K>(start: Key, end: Key, options?: KeyOptions): Promise<number>;
    compactRange<Key = K>(start: Key, end: Key, options?: KeyOptions & {
        erases?: boolean;
    }): Promise<void>;
}
declare class SegmentSnapshot extends AbstractSnapshot {
    #private;
    readonly below: AbstractSnapshot | Promise<AbstractSnapshot>;
    constructor(options: object, below: AbstractSnapshot | Promise<AbstractSnapshot>, leave: () => void);
    _close(): Promise<void>;
}
interface LogDatabaseOptions extends Pick<SegmentLevelOptions, "createIfMissing" | "isLocked" | "segmentBytes"> {
    prefix?: string | undefined;
}
declare function logDatabase(directory: string, { prefix, ...options }?: LogDatabaseOptions): SegmentLevel<Uint8Array, Uint8Array>;
interface OpenLogOptions extends EventLogOptions {
    create?: boolean | undefined;
}
declare function openLog(directory: string, { create, ...options }?: OpenLogOptions): Promise<EventLog>;
declare function isDamage({ code, message }: GoetheError): boolean;
declare const journalPrefix = "!cluster!entry:";
declare function isCutOff(bytes: Uint8Array, from: number, to: number, begin?: number): boolean;
export { SegmentLevel, checkMemberDirectory, isCutOff, isDamage, journalPrefix, logDatabase, openLog };
export type { LogDatabaseOptions, OpenLogOptions, SegmentLevelOptions };
