import { LogEvent, EventQuery, Redaction, Clock, AbortSignalLike, Receipt, BasicLogApi, AnyQuery, ReadTopics, Matching, StoredEventOf, KnownQuery, EventTypeOf, TypedLog } from "@goethe/core";
import { PGliteDatabase } from "@goethe/postgres/connections";
export { PGliteDatabase, PGliteResult, PGliteTransaction } from "@goethe/postgres/connections";
interface ProjectionStore<Transaction> {
    readonly name: string;
    readonly separatesVersions?: boolean;
    readonly isSynchronous?: boolean;
    readState(): Promise<string | undefined>;
    update(plan: (state: string | undefined) => ProjectionChange<Transaction> | undefined): Promise<void>;
}
interface ProjectionChange<Transaction> {
    readonly version: number;
    readonly steps: readonly ((transaction: Transaction) => unknown)[];
    readonly state: string;
    readonly unfinishedState?: string;
}
type RedactedEvent = LogEvent & {
    readonly data: undefined;
    readonly redacted: Redaction;
};
type WithData<Event> = Event extends {
    readonly redacted: Redaction;
} ? Event & {
    readonly data: never;
} : Event;
interface ProjectionOptions<Transaction, Event = LogEvent, Match = EventQuery> {
    store: ProjectionStore<Transaction>;
    apply(events: readonly Event[], transaction: Transaction): unknown;
    applyRedacted?: ((events: readonly RedactedEvent[], transaction: Transaction) => unknown) | undefined;
    skipTrimmed?: boolean | undefined;
    hold?: boolean | undefined;
    version?: number | undefined;
    create?: ((transaction: Transaction) => unknown) | undefined;
    publish?: ((transaction: Transaction) => unknown) | undefined;
    rollBackAfterMs?: number | undefined;
    match?: Match | undefined;
    onError?: ((error: unknown, failure: ProjectionFailure) => void) | undefined;
    retryDelayMs?: number | undefined;
    retryDelayMsMax?: number | undefined;
    clock?: Clock | undefined;
}
interface ProjectionFailure {
    readonly attempts: number;
    readonly delayMs: number;
    readonly event: LogEvent | undefined;
}
interface ProjectionRunOptions {
    signal?: AbortSignalLike | undefined;
}
interface CatchUpOptions extends ProjectionRunOptions {
    upTo?: Pick<Receipt, "lastId"> | undefined;
}
declare class Projection<Transaction, Log extends BasicLogApi = BasicLogApi, const Match extends AnyQuery = AnyQuery> {
    #private;
    constructor(log: BasicLogApi & {
        readonly "~events"?: undefined;
    }, topics: ReadTopics, options: ProjectionOptions<Transaction>);
    constructor(log: Log, topics: ReadTopics, options: ProjectionOptions<Transaction, WithData<Matching<StoredEventOf<Log>, Match>>, KnownQuery<Match, EventTypeOf<Log>>> & {
        applyRedacted: (events: readonly RedactedEvent[], transaction: Transaction) => unknown;
    });
    constructor(log: Log, topics: ReadTopics, options: ProjectionOptions<Transaction, Matching<StoredEventOf<Log>, Match>, KnownQuery<Match, EventTypeOf<Log>>>);
    constructor(log: BasicLogApi & TypedLog<string, unknown, unknown, false>, topics: ReadTopics, options: ProjectionOptions<Transaction>);
    constructor(log: Log, topics: ReadTopics, options: ProjectionOptions<Transaction, Matching<StoredEventOf<Log>, Match>, KnownQuery<Match, EventTypeOf<Log>>>);
    get name(): string;
    run(options?: ProjectionRunOptions): Promise<void>;
    catchUp(options?: CatchUpOptions): Promise<void>;
    lag(): Promise<number>;
    lagMs(): Promise<number>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}
interface PostgresPool<Client extends PostgresClient> {
    connect(): Promise<Client>;
    connect(callback: any): unknown;
    readonly idleCount?: number;
    on?(event: "error", listener: () => void): unknown;
    listenerCount?(event: "error"): number;
}
interface PostgresClient {
    query(text: string, values?: any[]): Promise<{
        rows: any[];
    }>;
    release(error?: Error | boolean): void;
    on(event: "error", listener: (error: Error) => void): unknown;
    off(event: "error", listener: (error: Error) => void): unknown;
}
interface PostgresStoreOptions {
    idleTimeoutMs?: number | undefined;
}
declare function postgresStore<Client extends PostgresClient>(pool: PostgresPool<Client> | PGliteDatabase, name: string, options?: PostgresStoreOptions): ProjectionStore<Client>;
interface SqliteDatabase {
    exec(sql: string): unknown;
    prepare(sql: string): SqliteStatement;
}
interface SqliteStatement {
    get(...values: any[]): unknown;
    run(...values: any[]): unknown;
}
declare function sqliteStore<Database extends SqliteDatabase>(database: Database, name: string): ProjectionStore<Database>;
interface LevelDatabase {
    readonly status?: string;
    sublevel(name: string[], options: {
        keyEncoding: "utf8";
        valueEncoding: "utf8";
    }): LevelSublevel;
}
interface OlderLevelDatabase {
    readonly supports: object;
    sublevel(name: string, options: {
        keyEncoding: "utf8";
        valueEncoding: "utf8";
    }): LevelSublevel & OlderLevelDatabase;
}
interface LevelSublevel {
    readonly db: object;
    readonly prefix: string;
    open?(): Promise<void>;
    get(key: string): Promise<string | undefined>;
    getMany(keys: string[]): Promise<(string | undefined)[]>;
    iterator(range: LevelRange): AsyncIterable<[
        string,
        string
    ]>;
    keys(range: LevelRange): AsyncIterable<string>;
    clear(range: LevelRange): Promise<void>;
    batch(operations: LevelOperation[]): Promise<void>;
}
type LevelOperation = {
    type: "put";
    key: string;
    value: string;
} | {
    type: "del";
    key: string;
};
interface LevelRange {
    gt?: string;
    gte?: string;
    lt?: string;
    lte?: string;
    reverse?: boolean;
    limit?: number;
}
declare class LevelTransaction {
    #private;
    constructor(level: Pick<LevelSublevel, "get">, prefix: string);
    get<Value = any>(key: string): Promise<Value | undefined>;
    put(key: string, value: unknown): void;
    del(key: string): void;
    end(): LevelOperation[];
}
declare function levelStore(database: LevelDatabase | OlderLevelDatabase, name: string): LevelStore;
declare class LevelStore implements ProjectionStore<LevelTransaction> {
    #private;
    readonly name: string;
    readonly separatesVersions = true;
    constructor(database: LevelDatabase | OlderLevelDatabase, name: string);
    get<Value = any>(key: string): Promise<Value | undefined>;
    getMany<Value = any>(keys: readonly string[]): Promise<(Value | undefined)[]>;
    entries<Value = any>(range?: LevelRange): AsyncGenerator<[
        string,
        Value
    ]>;
    readState(): Promise<string | undefined>;
    update(plan: (state: string | undefined) => ProjectionChange<LevelTransaction> | undefined): Promise<void>;
}
export { LevelStore, LevelTransaction, Projection, levelStore, postgresStore, sqliteStore };
export type { CatchUpOptions, LevelDatabase, LevelOperation, LevelRange, LevelSublevel, OlderLevelDatabase, PostgresClient, PostgresPool, PostgresStoreOptions, ProjectionChange, ProjectionFailure, ProjectionOptions, ProjectionRunOptions, ProjectionStore, RedactedEvent, SqliteDatabase, SqliteStatement };
