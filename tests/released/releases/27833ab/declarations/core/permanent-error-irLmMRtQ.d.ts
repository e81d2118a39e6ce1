import { C as Clock } from "./clock-C8UYWNcJ.js";
import { T as Task, G as GroupInstance, I as InstanceProgram, a as CheckedTopics } from "./reader-fRuKllax.js";
import { L as LogEvent } from "./database-Dk03eryW.js";
import { H as HistoryOptions } from "./history-api-Cm6NmQSP.js";
import { t as NackOptions } from "./projection-api-BqQCrz2Q.js";
interface NextDelivery {
    readonly event: LogEvent;
    readonly task: Task;
    readonly attempt: number;
}
declare class BusyKeys {
    #private;
    constructor(clock: Clock, onFree: (free: readonly NextDelivery[]) => void);
    get keepsEvents(): boolean;
    claim(instance: GroupInstance, keys: readonly string[]): void;
    renew(instance: GroupInstance, keys: readonly string[]): void;
    keep(next: NextDelivery): boolean;
    clear(): void;
    stop(): void;
}
interface WorkersListener {
    store(count: number): Promise<void>;
    ready(): void;
}
declare class ReturningWorkers {
    #private;
    constructor(clock: Clock, on: WorkersListener);
    get mustWait(): boolean;
    join(instance: GroupInstance, formerName?: string): void;
    leave(instance: GroupInstance): void;
    interrupt(instance: GroupInstance): void;
    restore(stored?: number): void;
    stop(): void;
}
interface Attendance {
    readonly busyKeys: readonly string[];
    readonly formerName?: string | undefined;
    readonly endsWithLog?: boolean;
    readonly onEnd?: (reason: unknown) => void;
}
interface GroupParts {
    start(): void;
    storeWorkers(count: number): Promise<void>;
    retry(next: NextDelivery): void;
    serve(): void;
}
declare class Handover {
    #private;
    readonly workers: ReturningWorkers;
    readonly keys: BusyKeys;
    constructor(clock: Clock, group: GroupParts);
    join(instance: GroupInstance, { busyKeys, formerName }: InstanceProgram): void;
    attend(instance: GroupInstance, { busyKeys, onEnd }: Attendance): void;
    leave(instance: GroupInstance): void;
    stop(reason: unknown): void;
}
interface CheckedHistory {
    readonly at: bigint | undefined;
    readonly includes: string | undefined;
    readonly of?: CheckedTopics | undefined;
}
declare function checkHistory(options?: HistoryOptions): CheckedHistory;
interface Point {
    readonly span: number;
    readonly name: string;
    readonly lastId: bigint;
    readonly changes: number | undefined;
    readonly edits: number;
}
declare function textOfPoint({ span, name, lastId, changes, edits }: Point): string;
declare function pointOfId(id: bigint): string;
declare function pointOfText(text: string): Point | undefined;
declare class PermanentError extends Error {
    name: string;
    constructor(message?: string, options?: {
        cause?: unknown;
    });
}
declare function isPermanent({ permanent, error }: NackOptions): boolean;
export { Handover as H, pointOfText as a, PermanentError as b, checkHistory as c, isPermanent as i, pointOfId as p, textOfPoint as t };
export type { Attendance as A, CheckedHistory as C, Point as P };
