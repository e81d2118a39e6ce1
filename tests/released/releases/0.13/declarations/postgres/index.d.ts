import { d as PostgresSource } from "./borrowed-DW8qEgpK.js";
export { C as CreatePoolOptions, a as PGliteDatabase, b as PGliteResult, c as PGliteTransaction, e as PostgresConnection, P as PostgresPool, f as createPool, s as shownAddress } from "./borrowed-DW8qEgpK.js";
import { P as PostgresLogOptions, a as PostgresLog } from "./postgres-log-DF31gsiC.js";
export { D as DatabaseState, I as InspectOptions, L as LogAudit, b as LogState, M as MissingRight, c as PostgresLogEmitter, d as PostgresLogEventMap, e as PostgresLogStatus, f as PostgresTransaction, S as Staged, T as TransactionLog, W as WithinOptions, i as inspectDatabase } from "./postgres-log-DF31gsiC.js";
export { ArgumentError, GoetheError, PermanentError, decide, expireTopics, fold, isGoetheError, runBatches, silenceWarnings } from "@goethe/core/engine";
declare function openPostgresLog(source: PostgresSource, options?: PostgresLogOptions): Promise<PostgresLog>;
interface SchemaSqlOptions {
    schema?: string | undefined;
}
declare function schemaSql(options?: SchemaSqlOptions): string;
interface SchemaUpgrade {
    id: string;
    earlierVersion: number | undefined;
    version: number;
}
declare function upgradeSchema(source: PostgresSource, options?: SchemaSqlOptions): Promise<SchemaUpgrade>;
declare function errorOfCommit(error: unknown): unknown;
export { PostgresLog, PostgresLogOptions, PostgresSource, errorOfCommit, openPostgresLog, schemaSql, upgradeSchema };
export type { SchemaSqlOptions, SchemaUpgrade };
