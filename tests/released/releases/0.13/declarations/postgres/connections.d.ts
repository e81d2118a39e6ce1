import { B as Borrowed, R as Row } from "./borrowed-DW8qEgpK.js";
import { PostgresPool } from "./index.js";
export { a as PGliteDatabase, b as PGliteResult, c as PGliteTransaction, i as isPGlite, p as pglitePool } from "./borrowed-DW8qEgpK.js";
declare const transactionSql = "concat(pg_backend_pid(), '@', extract(epoch from now()))";
interface Watch {
    readonly connection: Borrowed;
    readonly quietMs: number;
    onSilent(): void;
    onRunning?(): void;
}
declare function activityOf(pool: PostgresPool): Activity;
declare class Activity {
    #private;
    constructor(pool: PostgresPool);
    get hasAbandoned(): boolean;
    watch(watch: Watch): () => void;
    discard(connection: Borrowed): Promise<void>;
    look(connection: Borrowed): Promise<Row[] | undefined>;
}
interface Emitter {
    on?(event: "error", listener: () => void): unknown;
    listenerCount?(event: "error"): number;
}
declare function guarded<Pool extends Emitter>(pool: Pool): Pool;
declare function within<Value>(timeoutMs: number, pending: Promise<Value>, kind?: "background"): Promise<Value | undefined>;
declare const quietMs = 2000;
export { Borrowed, activityOf, guarded, quietMs, transactionSql, within };
