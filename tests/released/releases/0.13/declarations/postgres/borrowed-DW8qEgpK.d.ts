interface PGliteResult {
    rows: any[];
    affectedRows?: number;
}
interface PGliteStatements {
    query(text: string, values?: any[], options?: any): Promise<PGliteResult>;
    exec(text: string, options?: any): Promise<PGliteResult[]>;
}
interface Statement {
    readonly text: string;
    readonly values?: unknown[] | undefined;
    readonly rowMode?: "array";
    readonly types?: {
        getTypeParser(type: number, format: "text"): unknown;
    };
}
interface StatementResult {
    rows: any[];
    rowCount: number;
}
interface PGliteDatabase extends PGliteStatements {
    readonly waitReady: Promise<void>;
    readonly closed: boolean;
    transaction<Result>(work: (transaction: PGliteTransaction) => Promise<Result>): Promise<Result>;
}
interface PGliteTransaction extends PGliteStatements {
    rollback(): Promise<void>;
}
interface LocalDatabase extends PGliteDatabase {
    readonly parsers: object;
    isInTransaction(): boolean;
}
declare function isPGlite(value: unknown): value is PGliteDatabase;
declare function pglitePool(given: PGliteDatabase): {
    connect(): Promise<PGliteClient>;
};
declare class PGliteClient {
    #private;
    constructor(database: LocalDatabase);
    query(statement: string | Statement, values?: unknown[]): Promise<StatementResult>;
    release(): void;
    on(): void;
    off(): void;
}
interface PostgresConnection {
    query(text: string, values?: unknown[]): Promise<{
        rows: unknown[];
    }>;
    release(destroy?: boolean): void;
    on?(event: string, listener: (value: any) => void): unknown;
    off?(event: string, listener: (value: any) => void): unknown;
}
interface PostgresPool {
    connect(): Promise<PostgresConnection>;
    readonly idleCount?: number;
    readonly ending?: boolean;
    on?(event: "error", listener: () => void): unknown;
    listenerCount?(event: "error"): number;
}
type PostgresSource = PostgresPool | PGliteDatabase | string;
interface CreatePoolOptions {
    connectionsMax?: number | undefined;
}
interface OpenedPool {
    readonly pool: PostgresPool;
    end(): Promise<void>;
}
declare function createPool(address: string, options?: CreatePoolOptions): Promise<PostgresPool & {
    end(): Promise<void>;
}>;
declare function shownAddress(address: string): string;
type Row = Readonly<Record<string, string | null>>;
type Query = (text: string, values?: unknown[]) => Promise<Row[]>;
declare class Borrowed {
    #private;
    readonly name: string;
    transaction: string | undefined;
    quietSinceMs: number;
    mayBeRunning: boolean;
    isUnreplicated: boolean;
    breakage: unknown;
    constructor(connection: PostgresConnection);
    readonly query: Query;
    get awaitsAnswer(): boolean;
    settled(): Promise<void>;
    giveBack(): void;
    cancel(timeoutMs: number): Promise<void>;
    close(): void;
}
export { Borrowed as B, createPool as f, isPGlite as i, pglitePool as p, shownAddress as s };
export type { CreatePoolOptions as C, OpenedPool as O, PostgresPool as P, Query as Q, Row as R, PGliteDatabase as a, PGliteResult as b, PGliteTransaction as c, PostgresSource as d, PostgresConnection as e };
