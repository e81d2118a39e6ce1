import { C as Coordinator, V as VersionedRecord, a as ClusterRecord, b as ChangeOutcome, D as Discovery, P as Peer, M as MemberView, R as ReplicaListener, c as ClusterMember } from "./cluster-member-BpANPlEQ.js";
export { A as AppliedStore, d as ClusterCounters, e as ClusterMemberOptions, f as ClusterMemberStatus, g as CoordinatorStatus, F as FollowerStatus, H as HealingListener, L as Leader, h as MemberFormat, i as MemberSecurity, j as MemberStore, N as NamedLeader, k as PeerTlsFiles, l as ReplicaStatus, m as ReplicatedLevel, n as Replication, u as unknownFeatures } from "./cluster-member-BpANPlEQ.js";
import { Clock, AbortSignalLike, GoetheError, KeepFormat, Database, LogFeature, EventLogOptions, EventLog } from "@goethe/core";
import { PinnedDirectory, SegmentLevel } from "@goethe/store";
import { ClusterBucket } from "@goethe/core/contract";
import "abstract-level";
import "node:net";
interface CallLimit {
    timeoutMs?: number | undefined;
    signal?: AbortSignalLike | undefined;
    onEnd(error: GoetheError): void;
}
declare class CallLimits {
    #private;
    constructor(clock: Clock, what: string);
    get closed(): boolean;
    limit({ timeoutMs, signal, onEnd }: CallLimit): () => void;
    timeoutError(timeoutMs: number): GoetheError;
    closedError(): GoetheError;
    close(): void;
}
interface EtcdTls {
    ca?: string | undefined;
    cert?: string | undefined;
    key?: string | undefined;
}
interface EtcdOptions {
    endpoints: readonly string[];
    tls?: EtcdTls;
    watchTls?(use: (tls: EtcdTls) => void): () => void;
    user?: {
        readonly name: string;
        readonly password: string;
    };
    timeoutMs?: number;
    clock?: Clock;
    random?: () => number;
}
interface EtcdCoordinatorOptions extends EtcdOptions {
    key?: string;
    onProblem?: (error: GoetheError) => void;
}
declare class EtcdCoordinator implements Coordinator {
    #private;
    readonly name = "etcd";
    constructor({ key, onProblem, ...options }: EtcdCoordinatorOptions);
    read(signal?: AbortSignalLike): Promise<VersionedRecord | undefined>;
    change(token: string | undefined, record: ClusterRecord): Promise<ChangeOutcome>;
    watch(onChange: () => void): () => void;
    close(): Promise<void>;
}
interface Credentials {
    readonly token?: string | undefined;
    readonly ca?: string | undefined;
    readonly cert?: string | undefined;
    readonly key?: string | undefined;
}
interface ClusterAccess {
    readonly server: string;
    readonly namespace: string;
    readonly serverName?: string | undefined;
    readonly skipVerification?: boolean | undefined;
    readCredentials(): Promise<Credentials>;
}
interface ExchangeHandler {
    onStatus(status: number): void;
    onData(bytes: Buffer): void;
    onEnd(): void;
    onFailure(error: Error, wasSent: boolean): void;
}
interface ApiRequest {
    method: "GET" | "POST" | "PUT" | "DELETE";
    path: string;
    body?: unknown;
}
type ApiResult = {
    readonly status: number;
    readonly body: unknown;
} | {
    readonly status?: undefined;
    readonly error: GoetheError;
    readonly wasSent: boolean;
};
declare class ApiConnection {
    #private;
    readonly server: string;
    readonly clock: Clock;
    constructor(access: ClusterAccess, clock: Clock, timeoutMs: number);
    call(request: ApiRequest, limits: CallLimits, signal?: AbortSignalLike): Promise<ApiResult>;
    open(request: ApiRequest, handler: ExchangeHandler & {
        limits: CallLimits;
        timeoutMs?: number | undefined;
        signal?: AbortSignalLike | undefined;
    }): (reason: Error) => void;
    close(): Promise<void>;
}
interface Resource {
    readonly group: string;
    readonly version: string;
    readonly plural: string;
}
interface KubernetesObject {
    apiVersion?: string;
    kind?: string;
    metadata: ObjectMetadata;
}
interface ObjectMetadata {
    name: string;
    namespace?: string;
    uid?: string;
    resourceVersion?: string;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    [other: string]: unknown;
}
interface Selector {
    readonly name?: string;
    readonly labels?: Readonly<Record<string, string>>;
}
interface KubernetesClientOptions {
    clock?: Clock;
    random?: () => number;
    timeoutMs?: number;
}
type WriteOutcome<Written> = {
    readonly outcome: "written";
    readonly object: Written;
} | {
    readonly outcome: "conflict";
} | {
    readonly outcome: "failed";
    readonly error: GoetheError;
} | {
    readonly outcome: "unknown";
    readonly error: GoetheError;
};
interface ObjectList<Listed> {
    readonly items: readonly Listed[];
    readonly resourceVersion: string;
}
declare class KubernetesClient {
    #private;
    readonly namespace: string;
    readonly connection: ApiConnection;
    readonly random: () => number;
    readonly timeoutMs: number;
    readonly limits: CallLimits;
    private constructor();
    static open(access: ClusterAccess, options?: KubernetesClientOptions): KubernetesClient;
    scope(): KubernetesClient;
    get<Read extends KubernetesObject>(resource: Resource, name: string, signal?: AbortSignalLike): Promise<Read | undefined>;
    list<Listed extends KubernetesObject>(resource: Resource, selector: Selector, signal?: AbortSignalLike): Promise<ObjectList<Listed>>;
    create<Written extends KubernetesObject>(resource: Resource, object: Written): Promise<WriteOutcome<Written>>;
    replace<Written extends KubernetesObject>(resource: Resource, object: Written): Promise<WriteOutcome<Written>>;
    close(): Promise<void>;
}
interface LeaseCoordinatorOptions {
    client: KubernetesClient;
    name?: string;
    onProblem?: (error: GoetheError) => void;
}
declare class LeaseCoordinator implements Coordinator {
    #private;
    readonly name = "the Kubernetes API server";
    constructor({ client, name, onProblem }: LeaseCoordinatorOptions);
    read(signal?: AbortSignalLike): Promise<VersionedRecord | undefined>;
    change(token: string | undefined, record: ClusterRecord): Promise<ChangeOutcome>;
    watch(onChange: () => void): () => void;
    close(): Promise<void>;
}
type MemoryFault = "none" | "outage" | "lost-answers" | "held-changes";
declare class CoordinatorMemory {
    #private;
    stored: VersionedRecord | undefined;
    get fault(): MemoryFault;
    set fault(fault: MemoryFault);
    coordinator(): Coordinator;
    applyHeld(): void;
    apply(token: string | undefined, record: ClusterRecord): ChangeOutcome;
    hold(token: string | undefined, record: ClusterRecord): void;
    watch(onChange: () => void): () => void;
}
interface ServiceRecord {
    readonly target: string;
    readonly port: number;
}
interface DnsResolver {
    addresses(name: string): Promise<readonly string[]>;
    services(name: string): Promise<readonly ServiceRecord[]>;
}
interface DnsDiscoveryOptions {
    name: string;
    port?: number;
    intervalMs?: number;
    timeoutMs?: number;
    resolver?: DnsResolver;
    clock?: Clock;
    random?: () => number;
    onProblem?: (error: GoetheError) => void;
}
declare class DnsDiscovery implements Discovery {
    #private;
    constructor(options: DnsDiscoveryOptions);
    peers(signal?: AbortSignalLike): Promise<readonly Peer[]>;
    watch(onPeers: (peers: readonly Peer[]) => void): () => void;
    close(): Promise<void>;
}
interface KubernetesDiscoveryOptions {
    client: KubernetesClient;
    service: string;
    portName?: string;
    onProblem?: (error: GoetheError) => void;
}
declare class KubernetesDiscovery implements Discovery {
    #private;
    constructor({ client, service, portName, onProblem }: KubernetesDiscoveryOptions);
    peers(signal?: AbortSignalLike): Promise<readonly Peer[]>;
    watch(onPeers: (peers: readonly Peer[]) => void): () => void;
    close(): Promise<void>;
}
declare class StaticDiscovery implements Discovery {
    #private;
    readonly isPartial = true;
    constructor(peers: readonly string[]);
    peers(signal?: AbortSignalLike): Promise<readonly Peer[]>;
    watch(onPeers: (peers: readonly Peer[]) => void): () => void;
    close(): Promise<void>;
}
interface InClusterOptions {
    environment?: Record<string, string | undefined>;
    folder?: string;
}
declare function inClusterAccess({ environment, folder, }?: InClusterOptions): Promise<ClusterAccess>;
declare function kubeconfigAccess(path: string, contextName?: string): Promise<ClusterAccess>;
declare function memberDatabase(path: string, member?: PinnedDirectory): SegmentLevel<Uint8Array, Uint8Array>;
declare function memberDatabaseIn(directory: string, keep: KeepFormat | undefined): Promise<(path: string, member?: PinnedDirectory) => Database>;
declare function majorityClockMs(members: readonly MemberView[]): number | undefined;
declare function clocksAhead(members: readonly MemberView[]): {
    readonly member: string;
    readonly aheadMs: number;
}[];
declare const clockDifferenceMsMin = 10000;
declare class MajorityClock {
    #private;
    constructor(clock: Clock, members: () => readonly MemberView[], onWrong: (aheadMs: number) => void);
    now(): bigint;
}
interface MemberLogger {
    info(message: string): void;
    info(fields: object, message: string): void;
    warn(fields: object, message: string): void;
    error(fields: object, message: string): void;
}
interface MemberLogOptions {
    open(listener: ReplicaListener, features: () => readonly LogFeature[]): Promise<ClusterMember>;
    readonly logOptions: EventLogOptions;
    readonly bucket?: ClusterBucket | undefined;
    readonly refusals: {
        elsewhere(): GoetheError;
        unavailable(message: string, cause: GoetheError): GoetheError;
    };
    readonly logger: MemberLogger;
    readonly clock: Clock;
    readonly retryDelayMs: number;
    readonly followersConfirm?: boolean;
    canReopen?(): boolean;
    onOpen?(log: EventLog): void;
}
declare const handOverMsMax = 3000;
declare class MemberLog {
    #private;
    constructor(options: MemberLogOptions);
    open(): Promise<void>;
    get member(): ClusterMember | undefined;
    get current(): EventLog | undefined;
    get leads(): boolean;
    get writes(): boolean;
    get haltReason(): string | undefined;
    get restoreReason(): string | undefined;
    get isBucketFailing(): boolean;
    get isClosed(): boolean;
    recover(): Promise<void>;
    flushBucket(): Promise<void>;
    close(deadlineMs: number): Promise<void>;
}
export { ChangeOutcome, ClusterMember, ClusterRecord, Coordinator, CoordinatorMemory, Discovery, DnsDiscovery, EtcdCoordinator, KubernetesClient, KubernetesDiscovery, LeaseCoordinator, MajorityClock, MemberLog, MemberView, Peer, ReplicaListener, StaticDiscovery, VersionedRecord, clockDifferenceMsMin, clocksAhead, handOverMsMax, inClusterAccess, kubeconfigAccess, majorityClockMs, memberDatabase, memberDatabaseIn };
export type { EtcdCoordinatorOptions, MemberLogOptions, MemberLogger };
