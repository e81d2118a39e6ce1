import { C as Clock } from "./clock-CQl-z6gy.js";
import { G as GoetheError } from "./errors-DpqNbtks.js";
import { I as Interval } from "./api-BDzZlhjq.js";
import { L as LogFeature } from "./features--eTYX_To.js";
type KeepFormat = {
    ask(feature: LogFeature): GoetheError | undefined;
}["ask"];
declare function holdFormat(allowed?: readonly LogFeature[]): KeepFormat;
interface ScheduleClock {
    earliest(): bigint | undefined;
    latest(): bigint;
}
interface EventLogOptions {
    durability?: "fsync" | "os" | undefined;
    index?: {
        interval?: Interval | undefined;
    };
    eventBytesMax?: number | undefined;
    queueBytesMax?: number | undefined;
    recentBytesMax?: number | undefined;
    cacheBytesMax?: number | undefined;
    clockBehindMs?: number | undefined;
    retentionIntervalMs?: number | undefined;
    readOnly?: boolean | (() => GoetheError) | undefined;
    soleWriter?: boolean | undefined;
    keepFormat?: KeepFormat | undefined;
    clock?: Clock | undefined;
    retentionNow?: (() => bigint) | undefined;
    trustClock?: boolean | undefined;
    holdScheduled?: boolean | (() => boolean) | undefined;
    scheduleClock?: ScheduleClock | undefined;
}
interface CheckedOptions {
    durability: "fsync" | "os";
    intervalMs: number | undefined;
    eventBytesMax: number;
    queueBytesMax: number;
    recentBytesMax: number;
    cacheBytesMax: number;
    clockBehindNs: bigint;
    retentionIntervalMs: number;
    readOnly: (() => GoetheError) | undefined;
    soleWriter: boolean;
    keepFormat: KeepFormat;
    clock: Clock;
    retentionNow: () => bigint;
    trustClock: boolean;
    holdScheduled: boolean | (() => boolean);
    scheduleClock: ScheduleClock;
}
declare const logOptionNames: readonly (keyof EventLogOptions)[];
declare function checkLogOptions(options?: EventLogOptions): CheckedOptions;
export { checkLogOptions as c, holdFormat as h, logOptionNames as l };
export type { EventLogOptions as E, KeepFormat as K, ScheduleClock as S };
