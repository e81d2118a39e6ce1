import { C as Clock } from "./clock-CQl-z6gy.js";
import { I as InstanceOptions } from "./collect-events-C3s3jfFS.js";
import { L as LogEvent } from "./read-api-CKI4iON8.js";
import { g as EventReference } from "./api-BDzZlhjq.js";
import { C as CursorRecord } from "./warn-DkIV1QTV.js";
interface EventPlace {
    readonly after: bigint;
    readonly to: bigint;
}
interface Task extends EventReference {
    readonly topic: string;
}
type TaskTest = (task: Task) => boolean;
interface TaskProgress {
    attempts(task: Task): number;
    dueMs(task: Task): number | undefined;
    isPostponed(task: Task): boolean;
    delivered(task: Task, attempt: number): void;
    postpone(task: Task, dueMs: number): void;
    takeBack(task: Task, attempt: number): void;
    settle(task: Task): void;
}
interface Progress extends TaskProgress {
    readonly countsTooMany: boolean;
    readonly countsUnread?: boolean;
    readonly hasUnreadRetries: boolean;
    readonly settledId: bigint;
    readonly aheadId?: bigint;
    read(event: LogEvent): Task | undefined;
    pass(last: EventReference): boolean;
    endDelays(events: readonly EventPlace[], nowMs: number): number;
    record(before: CursorRecord, updatedAt: bigint, nowMs: number): CursorRecord;
}
interface Job {
    task: Task;
    readonly attempt: number;
    isSuspect: boolean;
    dueMs: number | undefined;
    rank: number | undefined;
    key: string | undefined;
    event: LogEvent | undefined;
}
interface NextDelivery extends Job {
    event: LogEvent;
}
interface GroupInstance {
    readonly options: InstanceOptions;
    isRemote: boolean;
    readonly endsWithLog: boolean;
    usesRun: boolean;
    takesTurns: boolean;
    hasRival: boolean;
    hasWithdrawn: boolean;
    hasLoneJob: boolean;
    hadOffer: boolean;
    inFlight: number;
    unstoredAcks: number;
    nextAcks: number;
}
interface InstanceProgram extends Partial<Pick<GroupInstance, "isRemote" | "endsWithLog">> {
    readonly busyKeys?: readonly string[];
    readonly formerName?: string | undefined;
}
type DeliveryStage = "reserved" | "sent" | "begun";
interface Lease extends NextDelivery {
    isRedacted?: true;
    readonly instance: GroupInstance;
    stage: DeliveryStage;
    deadlineMs: number;
    readonly leasedMs: number;
    begunMs: number;
    startStored: Promise<void> | undefined;
    isUnused?: true;
    hadGrace?: true;
    outcome: Promise<void> | "lost" | undefined;
    onLost: ((why: unknown) => void) | undefined;
    onRecall: (() => void) | undefined;
    delivery: {
        abort(reason: unknown): void;
    } | undefined;
}
declare class BusyKeys {
    #private;
    constructor(clock: Clock, onFree: (free: readonly NextDelivery[]) => void);
    get keepsEvents(): boolean;
    claim(instance: GroupInstance, keys: readonly string[]): void;
    renew(instance: GroupInstance, keys: readonly string[]): void;
    countOf(by: string, key: string): number;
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
    readonly workerId?: string | undefined;
    readonly busyCount?: number | undefined;
    readonly endsWithLog?: boolean;
    readonly onEnd?: (reason: unknown) => void;
}
interface GroupParts {
    start(): void;
    storeWorkers(count: number): Promise<void>;
    freed(free: readonly NextDelivery[]): void;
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
export { Handover as H };
export type { Attendance as A, EventPlace as E, GroupInstance as G, InstanceProgram as I, Job as J, Lease as L, NextDelivery as N, Progress as P, TaskProgress as T, Task as a, TaskTest as b };
