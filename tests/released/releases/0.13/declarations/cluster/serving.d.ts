import { EventLog, AbortSignalLike, OwnErasureOptions, GoetheError, Clock } from "@goethe/core";
import { Method, ClusterStatus, Send } from "@goethe/protocol";
import { ClusterMember, ClusterMemberStatus, ClusterCounters, MemberView, CoordinatorStatus } from "./index.js";
import { Registry } from "prom-client";
import "@goethe/core/contract";
import "abstract-level";
import "@goethe/store";
import "node:net";
interface Question {
    lsn: number;
    upTo: bigint;
}
declare const memberErasureMethod: Pick<Method<Question, boolean>, "path" | "request" | "response">;
interface ClusterErasureOptions {
    member(): ClusterMember | undefined;
    log(): EventLog;
    isClosed(): boolean;
    endsSoon(wait: (signal: AbortSignalLike) => Promise<void>): Promise<boolean>;
}
declare class ClusterErasure {
    #private;
    constructor(options: ClusterErasureOptions);
    wait(options?: OwnErasureOptions): Promise<void>;
    answer({ lsn, upTo }: Question): Promise<boolean>;
}
interface Observed {
    readonly state: ClusterMemberStatus | undefined;
    readonly counters: ClusterCounters | undefined;
}
declare function observeCluster(registry: Registry, cluster: Observed, forwarded?: ReadonlyMap<string, number>): void;
declare function describeClusterMetrics(): Promise<string>;
interface ClusterOperationsOptions {
    member(): ClusterMember | undefined;
    elsewhere(): GoetheError;
    readonly fewestInSync?: number | undefined;
    readonly clock: Clock;
}
interface HandOverOptions {
    readonly to?: string | undefined;
    readonly waitMs?: number;
}
declare class ClusterOperations {
    #private;
    constructor(options: ClusterOperationsOptions);
    get state(): ClusterMember["status"] | undefined;
    get counters(): ClusterMember["counters"] | undefined;
    status(): ClusterStatus;
    majorityClock(own: Clock): Pick<Clock, "now">;
    handOver(epoch: number, { to, waitMs }?: HandOverOptions): Promise<void>;
    removeMember(name: string): Promise<void>;
    addMember(name: string): Promise<void>;
    setMinInSync(minInSync: number): Promise<void>;
    recover(): Promise<void>;
}
declare function formatCount(number: number): string;
type SpanHeaders = Readonly<Record<string, string>>;
interface ForwardedRequest {
    readonly path: string;
    readonly headers: SpanHeaders;
    readonly request: Uint8Array;
}
interface ForwardedAnswer {
    readonly appliedLsn: number;
    readonly outcome: Uint8Array | GoetheError;
}
declare function decodeRequest(bytes: Uint8Array): ForwardedRequest;
declare function encodeAnswer({ appliedLsn, outcome }: ForwardedAnswer): Uint8Array;
type ForwardingMember = Pick<ClusterMember, "forward" | "forwardBytesMax" | "whenApplied">;
interface ForwardTarget {
    readonly member: ForwardingMember;
    readonly leader: string;
    readonly refusal: GoetheError;
}
interface ForwarderOptions {
    target(): ForwardTarget | undefined;
    isClosed?(): boolean;
    spanHeaders?(): Record<string, string>;
    readonly clock: Clock;
    readonly retryDelayMs: number;
}
declare class Forwarder {
    #private;
    readonly results: Map<string, number>;
    constructor(options: ForwarderOptions);
    whenLed<Result>(attempt: (target: ForwardTarget | undefined) => Promise<Result>, signal?: AbortSignalLike, topics?: readonly string[]): Promise<Result>;
    carry<Request, Response>(target: ForwardTarget, method: Method<Request, Response>, request: Request, signal?: AbortSignalLike): Promise<Response>;
    to(target: ForwardTarget): Send;
    tryLeader<Result>(ask: (send: Send) => Promise<Result>): Promise<Result | undefined>;
}
type Other = Pick<MemberView, "address" | "member" | "self" | "url">;
interface LeaderSeen {
    readonly replica: Pick<ClusterMemberStatus["replica"], "epoch" | "hearsLeader" | "inSync" | "leader" | "namedLeader" | "problem" | "role">;
    readonly members: {
        get(member: string): (Other & Pick<MemberView, "suspected">) | undefined;
        leaderSince(epoch: number): Other | undefined;
    };
    readonly coordinator: Pick<CoordinatorStatus, "answers" | "name"> | undefined;
}
interface MemberRefusalsOptions {
    status(): LeaderSeen | undefined;
    readonly retryDelayMs: number;
}
declare class MemberRefusals {
    #private;
    constructor(options: MemberRefusalsOptions);
    elsewhere(): GoetheError;
    unavailable(message: string, cause?: GoetheError): GoetheError;
    lasting(message: string): GoetheError;
}
declare function whyNotWritable(known: ClusterMemberStatus): string | undefined;
declare function isRoomElsewhere({ replica, members, }: Pick<ClusterMemberStatus, "members" | "replica">): boolean;
export { ClusterErasure, ClusterOperations, Forwarder, MemberRefusals, decodeRequest, describeClusterMetrics, encodeAnswer, formatCount, isRoomElsewhere, memberErasureMethod, observeCluster, whyNotWritable };
export type { ForwardTarget, ForwardedRequest };
