/**
 * The border between TypeScript and SQL: each function `(request jsonb) returns jsonb` that a process calls, with the
 * types of its request and its answer. operations.slow.test.ts compares this table with the SQL.
 *
 * A process of the previous release calls the same functions, so all that it sends and reads must stay. The schema of
 * that release does not know a new field of an answer, so such a field is optional.
 */
import type { ConsumerOperations } from './consumers.js'
import type { CursorOperations } from './cursors.js'
import type { LogOperations } from './log.js'
import type { ReadOperations } from './reads.js'
import type { RemoteOperations } from './remote.js'
import type { RemovalOperations } from './removals.js'
import type { ReportOperations } from './reports.js'
import type { ScheduleOperations } from './schedule.js'
import type { TransferOperations } from './backup.js'

export interface Operations
  extends
    LogOperations,
    ReadOperations,
    CursorOperations,
    ConsumerOperations,
    RemoteOperations,
    ScheduleOperations,
    ReportOperations,
    RemovalOperations,
    TransferOperations {}

export type Operation = keyof Operations
export type RequestOf<Name extends Operation> = Operations[Name]['request']
export type AnswerOf<Name extends Operation> = Operations[Name]['answer']

/** The request as an argument. A call may leave it out if it needs no field. */
export type RequestArgument<Name extends Operation, Given> =
  Record<never, never> extends RequestOf<Name>
    ? [request?: Exactly<RequestOf<Name>, Given>]
    : [request: Exactly<RequestOf<Name>, Given>]

/** The SQL would ignore a misspelt field. TypeScript alone finds one only in a literal, and not behind a spread. */
export type Exactly<Request, Given> = Given & Record<Exclude<keyof Given, keyof Request>, never>
