import { P as PostgresSource, a as PostgresLogOptions, b as PostgresLog } from "./postgres-log-D-WYWjaS.js";
export { C as CreatePoolOptions, D as DatabaseState, I as InspectOptions, L as LogAudit, c as LogState, M as MissingRight, d as PostgresConnection, e as PostgresLogEventMap, f as PostgresLogStatus, g as PostgresPool, h as PostgresTransaction, S as Staged, T as TransactionLog, W as WithinOptions, i as createPool, j as inspectDatabase, s as shownAddress } from "./postgres-log-D-WYWjaS.js";
export { ArgumentError, GoetheError, PermanentError, decide, fold, isGoetheError } from "@goethe/core/engine";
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
