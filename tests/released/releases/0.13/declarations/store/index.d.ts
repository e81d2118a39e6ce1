import { DirectoryLock } from "@goethe/directory-lock";
import { EventIndex, EventSearch, FoundEvents } from "@goethe/core/internal";
import { Serial } from "@goethe/core/contract";
import { ClassicLevel, IteratorOptions as IteratorOptions$1 } from "classic-level";
import { AbstractIteratorOptions, AbstractSnapshot, AbstractChainedBatch, AbstractIterator, AbstractSeekOptions, AbstractLevel } from "abstract-level";
import { GoetheError, SegmentSpace, Database, EventLogOptions, EventLog } from "@goethe/core";
import { EventEmitter } from "node:events";
import { FileHandle } from "node:fs/promises";
import { RepairReport } from "@goethe/core/repair";
export { LostEvents, RepairNote, RepairReport } from "@goethe/core/repair";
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
declare function hasSegmentsNow(directory: string): boolean;
declare function hasBucket(directory: string): Promise<boolean>;
declare function takesWritesOffline(directory: string): Promise<boolean>;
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
declare class BusyLoop {
    #private;
    followsWrite: boolean;
    noteWrite(): void;
    dueTurn(): Promise<void> | undefined;
    nextTurn(): Promise<void>;
    needsTurn(msMax?: number): boolean;
}
declare class Pace {
    #private;
    constructor(slowMs: number);
    try<Result>(run: () => Result): Result | undefined;
    tryRead(file: number, bytes: Uint8Array, length: number, offset: number): boolean;
}
interface ValuePlace {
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
    encode({ segment, offset, length, checksum }: ValuePlace): Uint8Array;
    decode(value: Uint8Array): ValuePlace | undefined;
}
interface SegmentContext {
    readonly mark: Uint8Array;
    readonly reads: Pace;
    onOpen(segment: Segment): string;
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
declare class EmptySpans {
    #private;
    skip(id: bigint, reverse: boolean): bigint;
    add(one: bigint, other: bigint): void;
    noteBlock(id: bigint): void;
}
declare class LabelHashes {
    #private;
    constructor(mark: Uint8Array);
    topic(number: 0 | 1, bytes: Uint8Array, from: number, to: number): number;
    readonly tag: (bytes: Uint8Array, from: number, to: number) => number;
    readonly type: (bytes: Uint8Array, from: number, to: number) => number;
}
type Visit = (words: Uint32Array, at: number) => boolean;
interface Fetches {
    readonly pages: Map<string, Uint32Array> | undefined;
    missing: {
        readonly name: string;
        read(): Promise<Uint32Array>;
    } | undefined;
}
interface PostingSource {
    readonly firstId: bigint;
    readonly lastId: bigint;
    readonly hasUnknownTags: boolean;
    readonly removalCount: number;
    visit(from: Uint32Array, reverse: boolean, fetches: Fetches, visit: Visit): void;
    removes(words: Uint32Array, at: number): boolean;
}
interface RunFacts {
    readonly number: number;
    readonly postings: number;
    readonly blocks: number;
    readonly removals: number;
    readonly checksum: number;
}
interface EventIndexState {
    readonly group: number;
    readonly prefix: string;
    readonly runs: readonly RunFacts[];
    readonly builtTo?: string | undefined;
}
declare class RunWriter {
    #private;
    constructor(file: number, postingsMax: number);
    add(words: Uint32Array, at: number): boolean;
    drain(): Promise<void>;
    finish(number: number, removals: Uint32Array): Promise<{
        facts: RunFacts;
        footer: Uint32Array;
    }>;
}
declare class Run implements PostingSource {
    #private;
    readonly facts: RunFacts;
    readonly firstId: bigint;
    readonly lastId: bigint;
    readonly hasUnknownTags: boolean;
    readonly pages: number;
    readonly removals: Uint32Array;
    constructor(file: number, facts: RunFacts, footer: Uint32Array, pace: Pace);
    static open(path: string, facts: RunFacts, pace: Pace): Promise<Run>;
    get removalCount(): number;
    removes(words: Uint32Array, at: number): boolean;
    visit(from: Uint32Array, reverse: boolean, fetches: Fetches, visit: Visit): void;
    endOf(page: number): number;
    readPages(first: number, count: number): Promise<Uint32Array>;
    close(): Promise<void>;
}
interface RunFolder {
    address(): string;
}
declare class RunFiles {
    #private;
    constructor(folder: RunFolder);
    open(facts: RunFacts): Promise<Run>;
    create(postingsMax: number, removals: Uint32Array, fill: (writer: RunWriter) => Promise<void>): Promise<Run>;
    release(runs: readonly Run[]): Promise<void>;
    sweep(): Promise<void>;
}
interface DerivedIndexOptions {
    readonly prefix: string;
    readonly mark: Uint8Array;
    readonly folder: RunFolder;
    onFull(): void;
    onChange(): void;
    onFailure(error: unknown): void;
}
declare class DerivedIndex {
    #private;
    readonly prefix: Buffer;
    readonly hashes: LabelHashes;
    readonly files: RunFiles;
    readonly empty: EmptySpans;
    sources: readonly PostingSource[];
    builtBlocks: number;
    constructor(options: DerivedIndexOptions);
    get runs(): readonly Run[];
    get builtTo(): Uint8Array | undefined;
    get lastId(): bigint;
    get generation(): number;
    get isFull(): boolean;
    stateAt(group: number): EventIndexState | undefined;
    open(state: EventIndexState | undefined, group: number): Promise<void>;
    covers(key: Uint8Array): boolean;
    isBlockKey(key: Uint8Array): boolean;
    note(key: Uint8Array, value: Uint8Array | undefined, place: ValuePlace | undefined): void;
    extend(key: Uint8Array, value: Uint8Array, place: ValuePlace | undefined): void;
    complete(): void;
    beginEmpty(): void;
    freeze(group: number): () => Promise<void>;
    merge(inputs: readonly Run[], dropsRemovals: boolean, signal?: AbortSignal): Promise<void>;
    discard(): void;
    close(): Promise<void>;
}
interface DirectReadsParts {
    readonly events: DerivedIndex;
    readonly segments: {
        find(number: number): Segment | undefined;
    };
    readonly writer: {
        readonly isTrusted: boolean;
    };
    readonly loop: BusyLoop;
}
declare class DirectReads implements EventIndex {
    #private;
    constructor(parts: DirectReadsParts);
    get builtBlocks(): number | undefined;
    find(search: EventSearch): FoundEvents | undefined | Promise<FoundEvents | undefined>;
    findNow(search: EventSearch): FoundEvents | undefined;
    partsOf(topic: string, from: bigint): ReturnType<NonNullable<EventIndex["partsOf"]>>;
    close(): void;
}
declare class PinnedDirectory {
    #private;
    readonly path: string;
    constructor(directory: string, { withLock }?: {
        withLock?: boolean;
    });
    get hasDescriptor(): boolean;
    pin(...names: string[]): void;
    pinWritten(...names: string[]): void;
    check(): void;
    checkDirectory(): void;
    checkWritten(): void;
    pathOf(...names: string[]): string;
    pathToInspect(...names: string[]): string;
    watch(onReplaced: (error: GoetheError) => void): void;
    look(): boolean;
    explain<Thrown>(error: Thrown): Thrown;
    withPath(text: string): string;
    close(): void;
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
interface UploadState {
    readonly position: Position;
    readonly movedAt: number;
    readonly isLapsed?: boolean | undefined;
    readonly isIncomplete?: boolean | undefined;
    readonly mayLag?: true | undefined;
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
    readonly copiedDamage?: string | undefined;
    readonly hold?: UploadState | undefined;
    readonly events?: EventIndexState | undefined;
    readonly segments: readonly SegmentFacts[];
}
declare class UploadBacklog {
    #private;
    readonly isOwned: boolean;
    next: UploadState | undefined;
    catchUp: () => Promise<void>;
    isWritten: boolean;
    constructor(stored: UploadState | undefined, end: Position, isOwned: boolean);
    get firstSegment(): number;
    isOverdue(current: number, isDiskFull: boolean): boolean;
    lapse(): boolean;
    noteStored(state: UploadState | undefined): void;
}
type Entry$2 = [
    key: Uint8Array,
    value: Uint8Array
];
interface Reads {
    nextv(size: number): Promise<Entry$2[]>;
    seek(target: Uint8Array): void;
    close(): Promise<void>;
}
declare class OpenTables {
    #private;
    constructor(level: ClassicLevel<Uint8Array, Uint8Array>);
    openAll(directory?: string): Promise<void>;
    areAll(): boolean;
}
interface ListedTable {
    readonly number: number;
    readonly level: number;
    readonly bytes: number;
    readonly smallest: Buffer;
    readonly largest: Buffer;
}
interface SplitKey {
    readonly key: Buffer;
    readonly sequence: number;
    readonly offset: number;
}
type Bytes$3 = Uint8Array;
interface ReadGuardOptions {
    readonly directory: PinnedDirectory;
    readonly loop: BusyLoop;
    onDamage(finding: string): Promise<Error>;
}
declare class ReadGuard {
    #private;
    constructor(options: ReadGuardOptions);
    get newestTable(): number;
    follow(tables: ReadonlyMap<number, ListedTable>): void;
    confirms(key: Bytes$3, isFound: boolean, intact?: Set<string>, newestTable?: number): boolean;
    checkKey(key: Bytes$3, newestTable?: number): Promise<void>;
    checkRange(low: Bytes$3 | undefined, high: Bytes$3 | undefined, reverse: boolean, newestTable?: number): Promise<void>;
    close(): void;
}
interface LevelEntry {
    readonly key: Uint8Array;
    readonly value: Uint8Array | undefined;
    readonly replaces: boolean;
}
declare class PendingEntries {
    #private;
    get areFew(): boolean;
    add(entries: readonly LevelEntry[]): void;
    drop(count: number): void;
    withoutLast(count: number): LevelEntry[];
    find(key: Uint8Array): LevelEntry | undefined;
    hasBetween(first: Uint8Array, last: Uint8Array): boolean;
}
type Bytes$2 = Uint8Array;
type Options$1 = AbstractIteratorOptions<Bytes$2, Bytes$2>;
declare class UnwrittenEntries {
    #private;
    constructor(entries: readonly LevelEntry[]);
    correct(keys: readonly Bytes$2[], stored: readonly (Bytes$2 | undefined)[]): (Bytes$2 | undefined)[];
    merge(options: Options$1, open: (options: Options$1) => Reads): Reads;
}
type Bytes$1 = Uint8Array;
type Options = IteratorOptions$1<Bytes$1, Bytes$1>;
interface ViewedLevel {
    readonly level: ClassicLevel<Bytes$1, Bytes$1>;
    readonly tables: OpenTables;
    readonly guard: ReadGuard;
}
declare class LevelView {
    #private;
    private readonly store;
    private readonly unwritten?;
    private readonly snapshot?;
    private readonly newestTable;
    constructor(store: ViewedLevel, unwritten?: UnwrittenEntries | undefined, snapshot?: AbstractSnapshot | undefined, newestTable?: number);
    frozen(): LevelView;
    getMany(keys: Bytes$1[], provesItself?: (key: Bytes$1) => boolean): Promise<(Bytes$1 | undefined)[]>;
    reads(options: Options): Reads;
    first(range: Options): Promise<[
        key: Bytes$1,
        value: Bytes$1
    ] | undefined>;
    close(): Promise<void>;
}
interface FixedReader {
    readonly generation: number;
    lastSegment: number;
}
declare class ReaderCounts {
    #private;
    onKept: () => void;
    enter(): number;
    leave(generation: number): void;
    enterFixed(): FixedReader;
    leaveFixed(reader: FixedReader): void;
    afterAll(run: () => Promise<void>, segment?: number): void;
    left(): Promise<void>;
    settled(): Promise<void>;
}
declare class Segments {
    #private;
    readonly directory: string;
    readonly readers: ReaderCounts;
    private constructor();
    static open(store: PinnedDirectory, { mark, flushed, erasing, segments: known }: StoreState, isNew: boolean): Promise<Segments>;
    address(): string;
    get current(): Segment | undefined;
    get isSyncedBefore(): boolean;
    get all(): Segment[];
    get detached(): Segment[];
    get space(): SegmentSpace;
    get facts(): SegmentFacts[];
    get erasing(): number[] | undefined;
    find(number: number): Segment | undefined;
    walkInTurn<Result>(segment: Segment, work: () => Promise<Result>): Promise<Result | undefined>;
    sync(): Promise<void>;
    prepare(): void;
    begin(): Promise<Segment>;
    pinCurrent(): void;
    pathOf(number: number): string;
    drop(segments: readonly Segment[]): Promise<void>;
    has(number: number): boolean;
    remove(segments: readonly Segment[], forget: () => Promise<void>): Promise<void>;
    get hasLeftovers(): boolean;
    close(): Promise<void>;
}
declare class SpareDescriptors {
    #private;
    refill(): void;
    retry<Result>(work: () => Promise<Result>): Promise<Result>;
    close(): void;
}
declare const journalPrefix = "!cluster!entry:";
type Beginning = Pick<ValuePlace, "segment" | "offset">;
declare class JournalEntries {
    #private;
    constructor(prefix: string);
    has(key: Uint8Array): boolean;
    add(key: Uint8Array, entry: Uint8Array, place: Beginning): void;
    offsetOf(value: Uint8Array, entry: Uint8Array, segment: number): number | undefined;
    firstSegment(view: LevelView, pointers: Pointers): Promise<number | undefined>;
}
type Level = ClassicLevel<Uint8Array, Uint8Array>;
interface ManifestListener {
    onWritten(): void;
    onRead(tables: ReadonlyMap<number, ListedTable>, splits: readonly SplitKey[]): void;
}
declare class LiveManifest {
    #private;
    constructor(listener: ManifestListener);
    get place(): {
        manifest: string;
        offset: number;
    };
    start(directory: string): Promise<void>;
    read(): Promise<void>;
    close(): void;
}
type KeyRange = readonly [
    start: Uint8Array,
    end: Uint8Array
];
type Compaction = KeyRange | "level 0";
declare class ReplacedTables {
    #private;
    constructor(directory: PinnedDirectory);
    follow(tables: Iterable<ListedTable>): void;
    expect(compaction: Compaction): void;
    check(): Promise<string | undefined>;
    close(): void;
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
    readonly events: DerivedIndex;
    readonly journal: JournalEntries;
    readonly largeBytes: number;
    readonly writtenOnce: WrittenOnce;
    onTrimmed(): void;
}
declare class ValueReader {
    #private;
    constructor(segments: Segments, pointers: Pointers, onDamage: (error: GoetheError) => void);
    placeOf(stored: Uint8Array | undefined): ValuePlace | undefined;
    resolve<Stored extends Uint8Array | undefined>(stored: readonly Stored[]): Promise<Stored[]>;
    resolveNow(stored: (Uint8Array | undefined)[]): (Uint8Array | undefined)[] | undefined;
    read(places: readonly ValuePlace[]): Promise<Uint8Array[]>;
}
interface Reached {
    readonly mark: Buffer;
    readonly durable: number;
    readonly checkpoint: number;
}
declare class Watermark {
    #private;
    constructor(directory: PinnedDirectory, { mark, durable, checkpoint }: Reached);
    noteDurable(group: number): void;
    noteCheckpoint(group: number): void;
    close(): void;
}
type Flushed = Pick<StoreState, "flushed" | "segments">;
interface WriterOptions extends BatchGroupsOptions, ViewedLevel {
    readonly directory: PinnedDirectory;
    readonly segments: Segments;
    readonly backlog: UploadBacklog;
    readonly watermark: Watermark;
    readonly spares: SpareDescriptors;
    readonly loop: BusyLoop;
    readonly segmentBytes: number;
    readonly flushBytes: number;
    readonly position: Position;
    onFirstWrite(): Promise<void>;
    onFull(): void;
    onUnused(bytes: number): void;
    onDistrust(reason: GoetheError): void;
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
    distrust(reason: GoetheError): GoetheError;
    afterWrites<Result>(run: () => Result): Result | Promise<Result>;
    read<Result>(run: (unwritten: UnwrittenEntries | undefined) => Result): Result | Promise<Result>;
    get isTrusted(): boolean;
    checkTrusted(): void;
    write(operations: readonly WriteOperation[], { sync }: WriteOptions): Promise<void>;
    writeInline(operations: readonly WriteOperation[], sync: boolean): boolean;
    sync(): Promise<void>;
    firstNeeded(): Promise<number>;
    exclusively<Result>(work: () => Promise<Result>): Promise<Result>;
    writeExclusive(operations: readonly WriteOperation[]): Promise<void>;
    flush<Result>(onPlace: () => void, writeTable: () => Promise<Result>): Promise<Flushed & {
        result: Result;
    }>;
    rewrite(keys: readonly Uint8Array[], find: () => Promise<(Uint8Array | undefined)[]>): Promise<void>;
    rotate(): Promise<void>;
    repeat(segment: Segment, groups: readonly WalkedGroup[], values: ValueReader): Promise<void>;
    close(): Promise<void>;
}
declare class SplitKeys {
    #private;
    repairs: number;
    constructor(level: Level, writer: Writer, manifest: LiveManifest);
    get mended(): StoreState["mended"];
    add(splits: readonly SplitKey[]): void;
    arePending(): Promise<boolean>;
    mend(): Promise<void>;
}
interface StoreParts {
    readonly directory: PinnedDirectory;
    readonly level: Level;
    readonly tables: OpenTables;
    readonly manifest: LiveManifest;
    readonly guard: ReadGuard;
    readonly replaced: ReplacedTables;
    readonly events: DerivedIndex;
    readonly segments: Segments;
    readonly pointers: Pointers;
    readonly values: ValueReader;
    readonly journal: JournalEntries;
    readonly backlog: UploadBacklog;
    readonly watermark: Watermark;
    readonly writer: Writer;
    readonly spares: SpareDescriptors;
    readonly splitKeys: SplitKeys;
    readonly loop: BusyLoop;
    readonly segmentBytes: number;
    readonly reserveBytes: number;
}
interface FileProblem {
    readonly file: string;
    readonly message: string;
    readonly isFatal: boolean;
}
interface CompactionChecks {
    before(compaction: Compaction): Promise<void>;
    after(): Promise<void>;
}
declare class Checkpoints {
    #private;
    constructor(parts: StoreParts, state: StoreState, checks: CompactionChecks);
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
    constructor(parts: StoreParts, state: StoreState, onDamage: (error: GoetheError) => void);
    start(): void;
    checkRest(onIntact: () => Promise<void>): void;
    noteAllChecked(): void;
    checkTables(): Promise<void>;
    stopForTable(finding: string): Promise<GoetheError>;
    noteTableDamage(damage: GoetheError): Promise<void>;
    beforeFirstWrite(): Promise<void>;
    noteEventIndexFull(): void;
    noteEventIndexChange(): void;
    checkIndex(): Promise<FileProblem | undefined>;
    begin(): void;
    noteUnused(bytes: number): void;
    noteCompaction(): void;
    noteTrimmed(): void;
    compact(range: KeyRange, erases: boolean): Promise<void>;
    erase(release: ErasureOptions["release"]): Promise<boolean>;
    freeSpace(): Promise<void>;
    close(): Promise<void>;
    checkLastCompactions(): Promise<void>;
}
interface OpenStore extends StoreParts {
    readonly upkeep: Upkeep;
    readonly directReads: DirectReads;
    readonly indexLock: DirectoryLock | undefined;
}
interface OpenFlags {
    readonly createIfMissing: boolean;
    readonly errorIfExists: boolean;
}
type Entry$1 = [
    key: Uint8Array,
    value: Uint8Array
];
interface UploadSnapshot {
    readonly position: Position;
    entries(): AsyncGenerator<Entry$1[], void, undefined>;
    close(): Promise<void>;
}
declare class UploadPosition {
    #private;
    constructor(store: OpenStore, writtenOnce: WrittenOnce);
    get state(): UploadState | undefined;
    onWaiting(catchUp: () => Promise<void>): void;
    end(): Promise<Position>;
    take(note: unknown, isIncomplete: boolean): Promise<void>;
    change(changes: Partial<Omit<UploadState, "isLapsed" | "movedAt">>): Promise<void>;
    moveToEnd(): Promise<void>;
    skipCopies(): Promise<void>;
    endOfCopies(after: Position, isOwn?: (operations: readonly Operation[]) => boolean): Promise<Position | undefined>;
    lapse(): Promise<void>;
    drop(): Promise<void>;
    snapshot(note?: unknown): Promise<UploadSnapshot>;
    read(after: Position, through: Position, bytesMax: number, take: (operations: readonly Operation[]) => void): Promise<Position | undefined>;
    bytesAfter({ segment, offset }: Position): number;
    bytes(): Promise<number>;
    write(operations: readonly WriteOperation[], receipt?: string, sync?: boolean): Promise<void>;
    receipt(): Promise<string | undefined>;
    settled(): Promise<void>;
    mayBeLarge(key: Uint8Array): boolean;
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
    eventsPrefix?: string | undefined;
    isLocked?: boolean | undefined;
    ownsHold?: boolean | undefined;
    checkPath?: (() => void) | undefined;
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
    readonly below: Later<LevelView>;
    constructor(options: object, below: Later<LevelView>, leave: () => void);
    _close(): Promise<void>;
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
    constructor(location: string, { largeBytes, segmentBytes, writtenOnce, journalPrefix, eventsPrefix, reserveBytes, checkedTableBytes, isLocked, ownsHold, checkPath, ...options }?: SegmentLevelOptions);
    get space(): SegmentSpace | undefined;
    get lacksSegments(): boolean;
    get damage(): GoetheError | undefined;
    get directory(): PinnedDirectory;
    uploadPosition(): UploadPosition;
    hold(): UploadPosition;
    divert(write: (operations: readonly WriteOperation[]) => Promise<void>): void;
    onFailure(listener: (error: GoetheError) => void): () => void;
    onKeptSpace(listener: () => void): () => void;
    checkPlace(): void;
    delayWrites(ask: () => Promise<void> | undefined): void;
    get isOffline(): boolean;
    get removeLocally(): ((keys: readonly Bytes[]) => Promise<void>) | undefined;
    _open(flags: OpenFlags): Promise<void>;
    _close(): Promise<void>;
    _get(key: Bytes, options: ReadOptions): Promise<Bytes | undefined>;
    _getMany(keys: Bytes[], { snapshot, emptyIfDamaged }: ReadOptions): Promise<(Bytes | undefined)[]>;
    getNow(keys: readonly Bytes[], _borrows?: boolean, checked?: Bytes): (Bytes | undefined)[] | undefined;
    partsOf(_value: Bytes): ((from: number, to: number) => Bytes | undefined) | undefined;
    eventIndex(prefix: Bytes): EventIndex | undefined;
    nextTurn(wasLone: boolean): Promise<void> | undefined;
    dueTurn(): Promise<void> | undefined;
    _has(key: Bytes, options: ReadOptions): Promise<boolean>;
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
    checkTables(): Promise<void>;
    verifyFiles(): AsyncGenerator<FileProblem, void, undefined>;
}
interface LogDatabaseOptions extends Pick<SegmentLevelOptions, "createIfMissing" | "isLocked" | "segmentBytes" | "reserveBytes" | "journalPrefix" | "checkPath"> {
    prefix?: string | undefined;
}
declare function logDatabase(directory: string, { prefix, ...options }?: LogDatabaseOptions): SegmentLevel<Uint8Array, Uint8Array>;
interface OpenLogOptions extends EventLogOptions {
    create?: boolean | undefined;
    upgrade?: boolean | undefined;
    reserveBytes?: number | undefined;
}
declare const openLogOptionNames: readonly string[];
declare function openLog(location: string | URL, options?: OpenLogOptions): Promise<EventLog>;
interface DirectoryLook {
    readonly isNew: boolean;
    readonly isPlain: boolean;
    readonly checkPath: () => void;
    readonly end: () => void;
}
declare function lookAtDirectory(directory: string, create: boolean): Promise<DirectoryLook>;
declare function isDamage({ code, message }: GoetheError): boolean;
interface SharingLock {
    release(): void;
}
declare function isShared(directory: string): boolean;
declare function pinForSharing(directory: string, { create }: {
    create: boolean;
}): Promise<PinnedDirectory>;
declare function lockSharing(directory: string, { create }: {
    create: boolean;
}): Promise<SharingLock | undefined>;
interface UserCheck {
    readonly evenIfEmpty: boolean;
}
declare function otherUserError(directory: string, { evenIfEmpty }: UserCheck): GoetheError | undefined;
declare function checkDirectory(directory: string | URL): string;
declare function absolutePath(directory: string): string;
declare class PinnedInode {
    #private;
    constructor(path: string, address?: string);
    link(): string | undefined;
    isAtPath(): boolean;
    isAtAddress(): boolean;
    isOnlyAtPath(): boolean;
    share(): this;
    close(): void;
}
declare class LostFiles {
    #private;
    constructor(...directories: string[]);
    static report(directory: string, inodes: readonly PinnedInode[]): void;
    get areAway(): boolean;
    expectBack(): void;
    forget(): void;
    close(): void;
}
declare function replacedAtOpening(directory: string): GoetheError;
declare function isUnwritable(path: string): boolean;
declare function checkLevelFiles(directory: string): Promise<void>;
interface TableCheck {
    readonly signal?: AbortSignal;
    readonly compacted?: Compaction;
    readonly pauseMs?: number;
}
declare function verifyLevelFiles(directory: string, { signal, compacted, pauseMs }?: TableCheck): AsyncGenerator<FileProblem, void, undefined>;
interface PlainLevelOptions {
    createIfMissing?: boolean;
    checkPath?: (() => void) | undefined;
}
declare class PlainLevel extends ClassicLevel<Uint8Array, Uint8Array> {
    #private;
    constructor(location: string, { createIfMissing, checkPath }?: PlainLevelOptions);
    get directory(): PinnedDirectory;
    onFailure(listener: (error: GoetheError) => void): () => void;
    checkPlace(): void;
    _open(options: {
        createIfMissing?: boolean;
    }): Promise<void>;
    _close(): Promise<void>;
    _chainedBatch(): object;
    compactRange(start: unknown, end: unknown, options?: object): Promise<void>;
    checkTables(check?: TableCheck): Promise<void>;
    verifyFiles(): AsyncGenerator<FileProblem>;
}
declare function isCutOff(bytes: Uint8Array, from: number, to: number, begin?: number): boolean;
declare function syncHandle(handle: FileHandle, method?: "sync" | "datasync"): Promise<void>;
declare function syncDirectory(path: string): Promise<void>;
declare function replaceFile(from: string, to: string): Promise<void>;
declare function verifyPinnedLevel(directory: PinnedDirectory, check?: TableCheck): AsyncGenerator<FileProblem, void, undefined>;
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
export { UploadPosition as Hold, LostFiles, PinnedDirectory, PlainLevel, SegmentLevel, UploadPosition, absolutePath, checkDirectory, checkLevelFiles, checkMemberDirectory, contentOf, hasBucket, hasSegments, hasSegmentsNow, isCutOff, isDamage, isShared, isUnwritable, journalPrefix, lockSharing, logDatabase, lookAtDirectory, openLog, openLogOptionNames, otherUserError, pinForSharing, repairLog, replaceFile, replacedAtOpening, syncDirectory, syncHandle, takesWritesOffline, verifyLevelFiles, verifyPinnedLevel };
export type { FileProblem, KeyOptions, LogDatabaseOptions, MemberRemains, MemberRepair, OpenLogOptions, Position, RepairOptions, SegmentLevelOptions, SharingLock, Turn, UserCheck, WriteOperation };
