import { ClassicLevel } from "classic-level";
import { SegmentSpace, GoetheError, Database, EventLogOptions, EventLog } from "@goethe/core";
import { Serial, RepairReport } from "@goethe/core/contract";
export { LostEvents, RepairNote, RepairReport } from "@goethe/core/contract";
import { AbstractChainedBatch, AbstractIterator, AbstractIteratorOptions, AbstractSeekOptions, AbstractSnapshot, AbstractLevel } from "abstract-level";
import { EventEmitter } from "node:events";
type DirectoryContent = {
    type: "empty";
} | {
    type: "log";
} | {
    type: "damaged-log";
} | {
    type: "member";
} | {
    type: "other";
    name: string;
};
declare function contentOf(directory: string): Promise<DirectoryContent>;
declare function hasSegments(directory: string): Promise<boolean>;
declare function hasBucket(directory: string): Promise<boolean>;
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
type StoredOperation = {
    readonly type: "put";
    readonly key: Uint8Array;
    readonly value: Uint8Array;
} | {
    readonly type: "del";
    readonly key: Uint8Array;
} | LargeValue;
interface LargeValue {
    readonly type: "large";
    readonly key: Uint8Array;
    readonly offset: number;
    readonly length: number;
    readonly checksum: number;
}
declare class OpenTables {
    #private;
    constructor(index: ClassicLevel<Uint8Array, Uint8Array>);
    openAll(): Promise<void>;
    areAll(): boolean;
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
interface Turn {
    readonly token: string;
    readonly end?: Position;
}
interface HoldState {
    readonly position: Position;
    readonly movedAt: number;
    readonly isLapsed?: boolean | undefined;
    readonly isIncomplete?: boolean | undefined;
    readonly turns: readonly Turn[];
    readonly note: unknown;
}
interface StoreState {
    readonly mark: Uint8Array;
    readonly flushed: Position;
    readonly proof?: {
        readonly group: number;
        readonly firstLog: number;
    };
    readonly isClean: boolean;
    readonly mustErase: boolean;
    readonly eraseBefore?: number | undefined;
    readonly erasing?: readonly number[] | undefined;
    readonly mended?: {
        readonly manifest: string;
        readonly offset: number;
    } | undefined;
    readonly mustCount?: true | undefined;
    readonly mustCheck?: true | undefined;
    readonly hold?: HoldState | undefined;
    readonly segments: readonly SegmentFacts[];
}
declare class HeldGroups {
    #private;
    readonly isOwned: boolean;
    next: HoldState | undefined;
    catchUp: () => Promise<void>;
    constructor(stored: HoldState | undefined, end: Position, isOwned: boolean);
    get firstSegment(): number;
    isOverdue(current: number, isDiskFull: boolean): boolean;
    lapse(): boolean;
    noteStored(hold: HoldState | undefined): void;
}
interface IndexEntry {
    readonly key: Uint8Array;
    readonly value: Uint8Array | undefined;
    readonly replaces: boolean;
}
declare class PendingEntries {
    #private;
    get areFew(): boolean;
    add(entries: readonly IndexEntry[]): void;
    drop(count: number): void;
    find(key: Uint8Array): IndexEntry | undefined;
    hasBetween(first: Uint8Array, last: Uint8Array): boolean;
}
interface Place {
    readonly segment: number;
    readonly offset: number;
    readonly length: number;
    readonly checksum: number;
}
declare class Pointers {
    #private;
    readonly mark: Uint8Array;
    constructor(mark: Uint8Array);
    isMarked(value: Uint8Array): boolean;
    encode({ segment, offset, length, checksum }: Place): Uint8Array;
    decode(value: Uint8Array): Place | undefined;
}
declare class ReaderCounts {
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
interface SegmentContext {
    readonly mark: Uint8Array;
    readonly reads: Pace;
    onOpen(segment: Segment): void;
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
    changes: number;
    isDamaged: boolean;
    isErasing: boolean;
    mayBeTorn: boolean;
    readonly walks: Serial;
    constructor(path: string, number: number, context: SegmentContext);
    get isIdle(): boolean;
    noteUnused(bytes: number): void;
    append(parts: readonly Uint8Array[], { bytes, sync, segmentBytes }: {
        bytes: number;
        sync: boolean;
        segmentBytes: number;
    }): Promise<void>;
    appendNow(parts: readonly Uint8Array[], bytes: number, sync: boolean): boolean;
    sync(end?: number): Promise<void>;
    syncAll(): Promise<void>;
    read(offset: number, length: number): Promise<Buffer>;
    readNow(offset: number, length: number): Buffer | undefined;
    fillNow(offset: number, bytes: Uint8Array): boolean;
    overwrite(offset: number, bytes: Uint8Array): Promise<void>;
    trim(): Promise<void>;
    cut(offset: number): Promise<void>;
    close(): Promise<void>;
}
declare class Segments {
    #private;
    readonly directory: string;
    readonly readers: ReaderCounts;
    private constructor();
    static open(directory: string, { mark, flushed, erasing, segments: known }: StoreState, isNew: boolean): Promise<Segments>;
    get current(): Segment | undefined;
    get isSyncedBefore(): boolean;
    get all(): Segment[];
    get detached(): Segment[];
    get space(): SegmentSpace;
    get facts(): SegmentFacts[];
    get erasing(): number[] | undefined;
    find(number: number): Segment | undefined;
    holding<Result>(segment: Segment, work: () => Promise<Result>): Promise<Result | undefined>;
    sync(): Promise<void>;
    prepare(): void;
    begin(): Promise<Segment>;
    pathOf(number: number): string;
    drop(segments: readonly Segment[]): Promise<void>;
    has(number: number): boolean;
    remove(segments: readonly Segment[], forget: () => Promise<void>): Promise<void>;
    get hasLeftovers(): boolean;
    close(): Promise<void>;
}
declare const journalPrefix = "!cluster!entry:";
type Beginning = Pick<Place, "segment" | "offset">;
declare class JournalEntries {
    #private;
    constructor(prefix: string);
    has(key: Uint8Array): boolean;
    add(key: Uint8Array, entry: Uint8Array, place: Beginning): void;
    offsetOf(value: Uint8Array, entry: Uint8Array, segment: number): number | undefined;
    firstSegment(index: ClassicLevel<Uint8Array, Uint8Array>, pointers: Pointers): Promise<number | undefined>;
}
type Index = ClassicLevel<Uint8Array, Uint8Array>;
interface SplitKey {
    readonly key: Buffer;
    readonly sequence: number;
    readonly offset: number;
}
interface WalkedGroup {
    readonly offset: number;
    readonly bytes: Buffer;
    readonly operations: readonly StoredOperation[];
}
declare class WrittenOnce {
    #private;
    constructor(prefixes: readonly string[] | undefined);
    has(key: Uint8Array): boolean;
    isReplaced(key: Uint8Array, type: "put" | "del", replaces: boolean | undefined): boolean;
}
type WriteOperation = Operation & {
    readonly replaces?: boolean | undefined;
    isReleased?: boolean;
};
interface BatchGroupsOptions {
    readonly pointers: Pointers;
    readonly journal: JournalEntries;
    readonly largeBytes: number;
    readonly writtenOnce: WrittenOnce;
    onTrimmed(): void;
}
declare class BusyLoop {
    #private;
    dueTurn(): Promise<void> | undefined;
    needsTurn(): boolean;
}
interface Reached {
    readonly mark: Buffer;
    readonly durable: number;
    readonly checkpoint: number;
}
declare class Watermark {
    #private;
    constructor(directory: string, { mark, durable, checkpoint }: Reached);
    noteDurable(group: number): void;
    noteCheckpoint(group: number): void;
    close(): void;
}
type Flushed = Pick<StoreState, "flushed" | "segments">;
interface WriterOptions extends BatchGroupsOptions {
    readonly segments: Segments;
    readonly index: Index;
    readonly held: HeldGroups;
    readonly watermark: Watermark;
    readonly loop: BusyLoop;
    readonly segmentBytes: number;
    readonly flushBytes: number;
    readonly position: Position;
    onFirstWrite(): Promise<void>;
    onFull(): void;
    onUnused(bytes: number): void;
}
interface WriteOptions {
    readonly sync?: boolean | undefined;
}
declare class Writer {
    #private;
    constructor(options: WriterOptions);
    get failure(): GoetheError | undefined;
    get applied(): Position;
    get pending(): PendingEntries | undefined;
    distrustIndex(damage: GoetheError): GoetheError;
    afterWrites<Result>(run: () => Result): Result | Promise<Result>;
    write(operations: readonly WriteOperation[], { sync }: WriteOptions): Promise<void>;
    writeInline(operations: readonly WriteOperation[], sync: boolean): boolean;
    sync(): Promise<void>;
    firstNeeded(): Promise<number>;
    exclusively<Result>(work: () => Promise<Result>): Promise<Result>;
    writeNow(operations: readonly WriteOperation[]): Promise<void>;
    flush<Result>(onPlace: () => void, writeTable: () => Promise<Result>): Promise<Flushed & {
        result: Result;
    }>;
    rewrite(keys: readonly Uint8Array[], find: () => Promise<(Uint8Array | undefined)[]>): Promise<void>;
    rotate(): Promise<void>;
    repeat(segment: Segment, groups: readonly WalkedGroup[]): Promise<void>;
    close(): Promise<void>;
}
declare class SplitKeys {
    #private;
    repairs: number;
    constructor(index: Index, writer: Writer, earlier: readonly SplitKey[]);
    get mended(): StoreState["mended"];
    start(onChange: () => void): Promise<void>;
    arePending(): Promise<boolean>;
    mend(): Promise<void>;
    close(): void;
}
type LendPart = (from: number, to: number) => Uint8Array | undefined;
declare class ValueReader {
    #private;
    constructor(segments: Segments, pointers: Pointers, onDamage: (error: GoetheError) => void);
    placeOf(stored: Uint8Array | undefined): Place | undefined;
    resolve<Stored extends Uint8Array | undefined>(stored: readonly Stored[]): Promise<Stored[]>;
    resolveNow(stored: (Uint8Array | undefined)[]): (Uint8Array | undefined)[] | undefined;
    lendNow(stored: (Uint8Array | undefined)[]): (Uint8Array | undefined)[] | undefined;
    partsOf(value: Uint8Array): LendPart | undefined;
    read(places: readonly Place[]): Promise<Uint8Array[]>;
}
interface StoreParts {
    readonly index: Index;
    readonly segments: Segments;
    readonly pointers: Pointers;
    readonly values: ValueReader;
    readonly journal: JournalEntries;
    readonly held: HeldGroups;
    readonly watermark: Watermark;
    readonly writer: Writer;
    readonly splitKeys: SplitKeys;
    readonly segmentBytes: number;
    readonly reserveBytes: number;
}
type KeyRange = readonly [
    start: Uint8Array,
    end: Uint8Array
];
declare class Checkpoints {
    #private;
    constructor(parts: StoreParts, state: StoreState);
    get state(): StoreState;
    beforeFirstWrite(): Promise<void>;
    make(range?: KeyRange, changes?: Partial<StoreState>): Promise<void>;
    store(changes?: Partial<StoreState>): Promise<void>;
    settled(): Promise<void>;
}
interface ErasureOptions {
    readonly checkpoints: Checkpoints;
    readonly signal: AbortSignal;
    readonly before?: number | undefined;
    readonly release?: (() => Promise<void>) | undefined;
    reclaim(): Promise<unknown>;
}
declare class Upkeep {
    #private;
    readonly checkpoints: Checkpoints;
    constructor(parts: StoreParts, state: StoreState);
    start(): void;
    checkTables(onDamage: (error: GoetheError) => void, onIntact: () => Promise<void>): void;
    checkAtNextOpening(): Promise<void>;
    beforeFirstWrite(): Promise<void>;
    begin(): void;
    noteUnused(bytes: number): void;
    noteCompaction(): void;
    noteTrimmed(): void;
    compact(range: KeyRange, erases: boolean): Promise<void>;
    erase(release: ErasureOptions["release"]): Promise<boolean>;
    freeSpace(): Promise<void>;
    close(): Promise<void>;
}
interface OpenStore extends StoreParts {
    readonly upkeep: Upkeep;
    readonly tables: OpenTables;
}
interface OpenFlags {
    readonly createIfMissing: boolean;
    readonly errorIfExists: boolean;
}
type Entry$2 = [
    key: Uint8Array,
    value: Uint8Array
];
interface HeldSnapshot {
    readonly position: Position;
    entries(): AsyncGenerator<Entry$2[], void, undefined>;
    close(): Promise<void>;
}
declare class Hold {
    #private;
    constructor(store: OpenStore, writtenOnce: WrittenOnce);
    get state(): HoldState | undefined;
    onWaiting(catchUp: () => Promise<void>): void;
    end(): Promise<Position>;
    take(note: unknown, isIncomplete: boolean): Promise<void>;
    change(changes: Partial<Omit<HoldState, "isLapsed" | "movedAt">>): Promise<void>;
    moveToEnd(): Promise<void>;
    lapse(): Promise<void>;
    drop(): Promise<void>;
    snapshot(note?: unknown): Promise<HeldSnapshot>;
    read(after: Position, through: Position, bytesMax: number, take: (operations: readonly Operation[]) => void): Promise<Position | undefined>;
    bytesAfter({ segment, offset }: Position): number;
    bytes(): Promise<number>;
    write(operations: readonly WriteOperation[], receipt?: string, sync?: boolean): Promise<void>;
    receipt(): Promise<string | undefined>;
    settled(): Promise<void>;
    mayBeLarge(key: Uint8Array): boolean;
}
interface FileProblem {
    readonly file: string;
    readonly message: string;
    readonly isFatal: boolean;
}
type ByteOperations = Parameters<NonNullable<ReturnType<Database["batch"]>["setBytes"]>>[0];
type BatchOwner = Parameters<typeof writeOperations>[0] & Parameters<typeof reportWrite>[0];
declare class SegmentBatch<Level extends BatchOwner, K, V> extends AbstractChainedBatch<Level, K, V> {
    #private;
    constructor(level: Level, write: (operations: readonly WriteOperation[], options: WriteOptions) => Promise<void>);
    setBytes(operations: ByteOperations): boolean;
    write(options?: WriteOptions): Promise<void>;
    _put(key: Uint8Array, value: Uint8Array, { replaces, checksum }: {
        replaces?: boolean;
        checksum?: number;
    }): void;
    _del(key: Uint8Array, { replaces }: {
        replaces?: boolean;
    }): void;
    _clear(): void;
    _write(options: WriteOptions): Promise<void>;
}
declare function writeOperations(level: {
    hooks: {
        prewrite: object;
    };
    keyEncoding(name: "view"): object;
}, operations: ByteOperations): WriteOperation[] | undefined;
declare function reportWrite(level: Pick<EventEmitter, "emit" | "listenerCount">, operations: readonly WriteOperation[]): void;
type Later<Resource> = Resource | Promise<Resource>;
type Entry$1 = [
    key: Uint8Array,
    value: Uint8Array
];
interface Reads {
    nextv(size: number): Promise<Entry$1[]>;
    seek(target: Uint8Array): void;
    close(): Promise<void>;
}
type Entry = [
    key: Uint8Array,
    value: Uint8Array
];
declare class SegmentIterator<Level, K, V> extends AbstractIterator<Level, K, V> {
    #private;
    constructor(level: Level, below: Later<Reads>, values: ValueReader, options: AbstractIteratorOptions<Uint8Array, Uint8Array> & {
        highWaterMarkBytes?: number;
        emptyIfDamaged?: boolean;
    }, leave: () => void);
    _next(): Promise<Entry | undefined>;
    _nextv(size: number): Promise<Entry[]>;
    _seek(target: Uint8Array, _options: AbstractSeekOptions<Uint8Array>): void;
    _close(): Promise<void>;
}
declare class SegmentSnapshot extends AbstractSnapshot {
    #private;
    readonly below: Later<AbstractSnapshot>;
    constructor(options: object, below: Later<AbstractSnapshot>, leave: () => void);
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
    reserveBytes?: number | undefined;
    checkedTableBytes?: number | undefined;
    journalPrefix?: string | undefined;
    isLocked?: boolean | undefined;
    ownsHold?: boolean | undefined;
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
    emptyIfDamaged?: boolean | undefined;
}
declare class SegmentLevel<K = string, V = string> extends AbstractLevel<Bytes, K, V> {
    #private;
    readonly location: string;
    constructor(location: string, { largeBytes, segmentBytes, writtenOnce, journalPrefix, reserveBytes, checkedTableBytes, isLocked, ownsHold, ...options }?: SegmentLevelOptions);
    get space(): SegmentSpace | undefined;
    get lacksSegments(): boolean;
    get damage(): GoetheError | undefined;
    hold(): Hold;
    divert(write: (operations: readonly WriteOperation[]) => Promise<void>): void;
    _open(flags: OpenFlags): Promise<void>;
    _close(): Promise<void>;
    _get(key: Bytes, options: ReadOptions): Promise<Bytes | undefined>;
    _getMany(keys: Bytes[], { snapshot, emptyIfDamaged }: ReadOptions): Promise<(Bytes | undefined)[]>;
    getNow(keys: readonly Bytes[], borrows?: boolean): (Bytes | undefined)[] | undefined;
    partsOf(value: Bytes): LendPart | undefined;
    dueTurn(): Promise<void> | undefined;
    _has(key: Bytes, { snapshot }: ReadOptions): Promise<boolean>;
    _hasMany(keys: Bytes[], { snapshot }: ReadOptions): Promise<boolean[]>;
    _iterator(options: IteratorOptions): SegmentIterator<this, K, V>;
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
    writeNow(operations: ByteOperations, sync: boolean): boolean;
    _chainedBatch(): SegmentBatch<this, K, V>;
    _clear(options: IteratorOptions): Promise<void>;
    sync(): Promise<void>;
    compress(content: Bytes): Promise<Bytes>;
    uncompress(bytes: Bytes): Promise<Bytes | undefined>;
    approximateSize<Key = K>(start: Key, end: Key, options?: KeyOptions): Promise<number>;
    compactRange<Key = K>(start: Key, end: Key, options?: KeyOptions & {
        erases?: boolean;
    }): Promise<void>;
    erase(release?: () => Promise<void>): Promise<boolean>;
    freeSpace(): Promise<void>;
    verifyFiles(): AsyncGenerator<FileProblem, void, undefined>;
}
interface LogDatabaseOptions extends Pick<SegmentLevelOptions, "createIfMissing" | "isLocked" | "segmentBytes" | "reserveBytes" | "journalPrefix"> {
    prefix?: string | undefined;
}
declare function logDatabase(directory: string, { prefix, ...options }?: LogDatabaseOptions): SegmentLevel<Uint8Array, Uint8Array>;
interface OpenLogOptions extends EventLogOptions {
    create?: boolean | undefined;
    upgrade?: boolean | undefined;
    reserveBytes?: number | undefined;
}
declare function openLog(directory: string, { create, upgrade, reserveBytes, ...options }?: OpenLogOptions): Promise<EventLog>;
declare function isDamage({ code, message }: GoetheError): boolean;
interface SharingLock {
    release(): void;
}
declare function isShared(directory: string): boolean;
declare function lockSharing(directory: string, { create }: {
    create: boolean;
}): Promise<SharingLock | undefined>;
declare class PlainLevel extends ClassicLevel<Uint8Array, Uint8Array> {
    constructor(location: string, { createIfMissing }?: {
        createIfMissing?: boolean;
    });
    _open(options: object): Promise<void>;
    verifyFiles(): AsyncGenerator<FileProblem>;
}
declare function isCutOff(bytes: Uint8Array, from: number, to: number, begin?: number): boolean;
declare function syncDirectory(path: string): Promise<void>;
declare function replaceFile(from: string, to: string): Promise<void>;
declare function checkLevelFiles(directory: string): Promise<void>;
declare function verifyLevelFiles(directory: string, signal?: AbortSignal): AsyncGenerator<FileProblem, void, undefined>;
interface MemberRepair {
    readonly logPrefix: string;
    applyJournal(remains: MemberRemains): Promise<void>;
}
interface MemberRemains {
    readonly report: RepairReport;
    read(key: Uint8Array): Promise<Uint8Array | undefined>;
    write(key: Uint8Array, value: Uint8Array | undefined): Promise<void>;
}
interface RepairOptions {
    to: string;
    onProgress?: ((progress: {
        entries: number;
    }) => void) | undefined;
    signal?: AbortSignal | undefined;
}
declare function repairLog(directory: string, options: RepairOptions, member?: MemberRepair): Promise<RepairReport>;
export { Hold, PlainLevel, SegmentLevel, checkLevelFiles, checkMemberDirectory, contentOf, hasBucket, hasSegments, isCutOff, isDamage, isShared, journalPrefix, lockSharing, logDatabase, openLog, repairLog, replaceFile, syncDirectory, verifyLevelFiles };
export type { FileProblem, LogDatabaseOptions, MemberRemains, MemberRepair, OpenLogOptions, Position, RepairOptions, SegmentLevelOptions, SharingLock, Turn, WriteOperation };
