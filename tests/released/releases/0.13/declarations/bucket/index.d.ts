import { Clock, GoetheError, TemporalTime, EventLog, LogBucket } from "@goethe/core";
import { OpenLogOptions } from "@goethe/store";
import { ClusterBucket } from "@goethe/core/contract";
interface ListedObject {
    readonly name: string;
    readonly bytes: number;
    readonly time: number;
}
interface Listing {
    readonly objects: readonly ListedObject[];
    readonly hasMore: boolean;
    readonly now: number;
}
interface ObjectStore {
    readonly url: string;
    readonly lacksClock?: boolean;
    onReplaced?: () => void;
    get(name: string, signal?: AbortSignal): Promise<Buffer | undefined>;
    create(name: string, bytes: Uint8Array): Promise<boolean>;
    put(name: string, bytes: Uint8Array, signal?: AbortSignal): Promise<void>;
    delete(name: string): Promise<void>;
    list(folder: string, after?: string): Promise<Listing>;
    warnings?(): Promise<string[]>;
    close?(): void;
}
type Moment = readonly [
    wallMs: number,
    elapsedMs: number
];
declare class Bucket {
    #private;
    readonly url: string;
    readonly clock: Clock;
    constructor(objects: ObjectStore, clock: Clock);
    whenReplaced(listener: () => void): void;
    now(): number;
    moment(): Moment;
    ageMs([wallMs, elapsedMs]: Moment): number;
    checkTime(): Promise<void>;
    awaited<Result>(work: () => Promise<Result>): Promise<Result>;
    once(deadlineMs: number): Pick<Bucket, "get" | "put">;
    get(name: string): Promise<Buffer | undefined>;
    create(name: string, bytes: Uint8Array, wasStored?: () => Promise<boolean>): Promise<boolean>;
    createCopy(name: string, bytes: Uint8Array, checkTurn: () => Promise<void>): Promise<boolean>;
    put(name: string, bytes: Uint8Array): Promise<void>;
    delete(names: readonly string[]): Promise<void>;
    page(folder: string, after?: string): Promise<Listing>;
    pages(folder: string, after?: string): AsyncGenerator<readonly ListedObject[], void>;
    list(folder: string, after?: string): Promise<ListedObject[]>;
    warnings(): Promise<string[]>;
    pause(ms: number): Promise<void>;
    end(reason?: GoetheError): void;
    damage(name: string, what: string): GoetheError;
    within<Result>(deadlineMs: number, attempt: (signal: AbortSignal) => Promise<Result>): Promise<Result>;
}
interface BucketCredentials {
    readonly accessKeyId: string;
    readonly secretAccessKey: string;
    readonly sessionToken?: string | undefined;
    readonly expiration?: Date | undefined;
}
interface BucketAddress {
    url: string;
    endpoint?: string | undefined;
    region?: string | undefined;
    virtualHost?: boolean | undefined;
    credentials?: BucketCredentials | (() => BucketCredentials | Promise<BucketCredentials>) | undefined;
    instanceRole?: boolean | undefined;
}
interface BucketOptions extends BucketAddress {
    interval?: number | string | undefined;
    history?: number | string | undefined;
    takeOver?: boolean | undefined;
    objects?: ObjectStore | undefined;
    limits?: Partial<Limits> | undefined;
}
declare const limits: {
    objectBytes: number;
    checkpointBytes: number;
    rollLinks: number;
    knockMs: number;
    silenceMs: number;
    handoverMs: number;
    auditMs: number;
    holdMs: number;
    closeMs: number;
};
type Limits = typeof limits;
interface BucketSettings extends Limits {
    readonly bucket: Bucket;
    readonly intervalMs: number;
    readonly historyMs: number;
    readonly takeOver: boolean;
}
declare function bucketSettings(given: string | BucketOptions, clock: Clock): BucketSettings;
interface RestoreProgress {
    readonly bytes: number;
    readonly totalBytes: number;
}
interface BucketCallOptions {
    signal?: AbortSignal | undefined;
    clock?: Clock | undefined;
}
interface RestoreOptions extends BucketCallOptions {
    at?: Date | TemporalTime | undefined;
    independent?: boolean | undefined;
    onProgress?: ((progress: RestoreProgress) => void) | undefined;
}
interface RestoreResult {
    logId: string;
    time: Date;
    endsAtGap: boolean;
    mayLackFrom?: Date | undefined;
}
declare function restoreLog(place: string | BucketOptions, directory: string, { at: given, independent, onProgress, ...call }?: RestoreOptions): Promise<RestoreResult>;
interface BucketDescription {
    url: string;
    logId: string | undefined;
    restorableFrom: Date | undefined;
    lastWrite: Date;
    isReleased: boolean;
    endsAtGap: boolean;
    checkpoints: number;
    objects: number;
    bytes: number;
}
declare function bucketWarnings(place: string | BucketOptions, call?: BucketCallOptions): Promise<string[]>;
declare function describeBucket(place: string | BucketOptions, call?: BucketCallOptions): Promise<BucketDescription>;
interface CheckOptions extends Pick<RestoreOptions, "onProgress" | "signal" | "clock"> {
    within?: string | undefined;
}
declare function checkBucket(place: string | BucketOptions, { within, onProgress, ...call }?: CheckOptions): Promise<RestoreResult>;
interface BucketLogOptions extends Omit<OpenLogOptions, "durability"> {
    bucket: string | BucketOptions;
    durability?: OpenLogOptions["durability"] | "bucket";
    onRestore?: ((progress: RestoreProgress) => void) | undefined;
    segmentBytes?: number | undefined;
    isServed?: boolean;
}
type BucketLog = EventLog & {
    readonly bucket: LogBucket;
};
declare function openBucketLog(directory: string, { bucket: place, durability, create, upgrade, reserveBytes, segmentBytes, onRestore, isServed, ...others }: BucketLogOptions): Promise<BucketLog>;
declare function clusterBucket(place: string | BucketOptions, clock: Clock): ClusterBucket;
export { bucketSettings, bucketWarnings, checkBucket, clusterBucket, describeBucket, openBucketLog, restoreLog };
export type { BucketCallOptions, BucketCredentials, BucketDescription, BucketLog, BucketLogOptions, BucketOptions, BucketSettings, CheckOptions, RestoreOptions, RestoreProgress, RestoreResult };
