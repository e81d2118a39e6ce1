import { Finding, SettlingAction, Clock, LogEvent, ConsumerOptions, AbortSignalLike } from "@goethe/core/engine";
import { C as ConsumerContext, g as StepClaim, h as WorkerStanding, j as LogContext, k as Consumers, l as WorkerNames, m as Database, n as StoredCall } from "./postgres-log-DF31gsiC.js";
import { DatabaseState, LogState, PostgresLog } from "./index.js";
import "./borrowed-DW8qEgpK.js";
declare function connectionFinding(address: string, { serverVersion, roundTripMs }: DatabaseState): Finding;
declare function logFindings(schema: string, state: DatabaseState, log: LogState): Finding[];
declare function durabilityFinding({ fsync, synchronousCommit, hasSynchronousStandbys, isNeon, }: Pick<DatabaseState, "fsync" | "synchronousCommit" | "hasSynchronousStandbys" | "isNeon">): Finding;
declare function lockFinding({ lockWaiters, lockWaitMs, lockHolder, }: Pick<LogState, "lockWaiters" | "lockWaitMs" | "lockHolder">): Finding;
type RemoteAction = SettlingAction | {
    readonly action: "check" | "extend" | "release";
};
declare class CursorTimes {
    #private;
    constructor(clock: Clock);
    earliest(team: number): string | undefined;
    note(team: number, time: string): void;
}
interface WorkerDefinition {
    readonly owner: string;
    readonly topic: string;
    readonly consumer: string;
    readonly options: ConsumerOptions;
    readonly name?: string | undefined;
    readonly tellsBegun?: boolean | undefined;
}
interface Step {
    readonly actions?: ReadonlyMap<number, RemoteAction> | undefined;
    readonly begunTo?: number | undefined;
    readonly demand?: Demand | undefined;
    readonly claim?: StepClaim | undefined;
}
interface Demand {
    readonly wanted: number;
    readonly ahead: number;
    readonly asksOnce?: boolean;
}
interface StepOutcome extends WorkerStanding {
    readonly deliveries: readonly RemoteDelivery[];
}
interface RemoteDelivery {
    readonly number: number;
    readonly event: LogEvent;
    readonly attempt: number;
    readonly isBegun: boolean;
}
interface StoredWorker {
    readonly id: string;
    readonly instance: string;
    readonly team: number;
    readonly definition: WorkerDefinition;
    readonly lastNumber: number;
}
interface Peers {
    readonly times: CursorTimes;
    find(id: string): Promise<RemoteWorker | undefined>;
}
declare class RemoteWorker {
    #private;
    readonly stored: StoredWorker;
    constructor(context: ConsumerContext, stored: StoredWorker, peers: Peers);
    step({ actions: given, begunTo, demand, claim }: Step): Promise<StepOutcome>;
    rest(demand: Demand, signal: AbortSignalLike): Promise<void>;
    leave(received: number, isAbsent?: boolean): Promise<void>;
}
type OnWarning = (message: string) => void;
declare class RemoteWorkers {
    #private;
    readonly times: CursorTimes;
    constructor({ database, clock }: LogContext, consumers: Consumers);
    find(id: string, onWarning?: OnWarning): Promise<RemoteWorker | undefined>;
    open(names: WorkerNames, definition: WorkerDefinition, signal: AbortSignalLike): Promise<RemoteWorker | undefined>;
    dismiss(program: string): Promise<RemoteWorker[]>;
}
interface LogProgress {
    readonly lastId: bigint;
    readonly clockBehindMs: number;
    readonly pendingErasures: number;
    readonly scheduledOverdueMs: number;
    readonly retentionHeldMs: number;
    readonly queuedBytes: number;
}
declare class ServerAccess {
    #private;
    readonly workers: RemoteWorkers;
    constructor(log: PostgresLog);
    get database(): Pick<Database, "pool" | "schema" | "deadlineMs">;
    secret(): Promise<string>;
    progress(): Promise<LogProgress>;
    onStored(listener: (call: StoredCall) => void): () => void;
}
export { RemoteWorker, RemoteWorkers, ServerAccess, connectionFinding, durabilityFinding, lockFinding, logFindings };
export type { LogProgress, RemoteAction, RemoteDelivery, Step, StepOutcome };
