import { Database, AbortSignalLike, Clock, LogFeature, KeepFormat, LogBucket, SegmentSpace } from "@goethe/core";
import { LeaderJournal } from "@goethe/core/contract";
import * as abstract_level from "abstract-level";
import { AbstractLevel, AbstractSnapshot, AbstractIteratorOptions, AbstractIterator, AbstractSeekOptions } from "abstract-level";
import { PinnedDirectory } from "@goethe/store";
import { LookupFunction } from "node:net";
interface StoredEntry {
    readonly lsn: number;
    readonly epoch: number;
    readonly operations: Uint8Array;
}
interface JournalPosition {
    readonly lsn: number;
    readonly epoch: number;
}
type SnapshotEntry = readonly [
    key: Uint8Array,
    value: Uint8Array
];
type SnapshotChunk = {
    readonly type: "entries";
    readonly entries: readonly SnapshotEntry[];
} | {
    readonly type: "end";
    readonly applied: JournalPosition;
    readonly entries: number;
};
type LocalDatabase = AbstractLevel<any, any, any> & Pick<Database, "checkPlace" | "onFailure" | "sync" | "space" | "verifyFiles" | "checkTables"> & {
    readonly location?: string;
    readonly directory?: PinnedDirectory;
    freeSpace?(): Promise<void>;
    readonly damage?: Error | undefined;
};
declare class AppliedStore {
    #private;
    readonly root: LocalDatabase;
    readonly level: ReturnType<typeof sublevelsOf>["store"];
    constructor(root: Database, syncFiles?: () => Promise<void>);
    open(options?: {
        createIfMissing?: boolean;
        errorIfExists?: boolean;
    }): Promise<void>;
    get applied(): JournalPosition;
    get flushedLsn(): number;
    get damage(): Error | undefined;
    noteDamage(damage: Error): void;
    positionAt(snapshot?: AbstractSnapshot): Promise<JournalPosition>;
    apply(entries: readonly StoredEntry[], options?: {
        flush: boolean;
    }): Promise<void>;
    reapply(entries: readonly StoredEntry[]): Promise<void>;
    restore(chunks: AsyncIterable<SnapshotChunk>): Promise<JournalPosition>;
    flush(): Promise<void>;
    close(): Promise<void>;
}
declare function sublevelsOf(root: LocalDatabase): {
    store: abstract_level.AbstractSublevel<LocalDatabase, any, Uint8Array<ArrayBufferLike>, Uint8Array<ArrayBufferLike>>;
    cluster: abstract_level.AbstractSublevel<LocalDatabase, any, Uint8Array<ArrayBufferLike>, Uint8Array<ArrayBufferLike>>;
};
type Health = "serving" | "catching-up" | "draining" | "unhealthy";
interface MemberReport {
    readonly health: Health;
    readonly reason?: string | undefined;
    readonly notWritable?: string | undefined;
    readonly shortOfRoom?: string | undefined;
    readonly coordinatorSilentMs?: number | undefined;
    readonly isDamaged?: boolean | undefined;
    readonly isStuck?: boolean | undefined;
    readonly role: "leader" | "follower" | "candidate";
    readonly peerAddress?: string | undefined;
    readonly clusterId?: string | undefined;
    readonly epoch: number;
    readonly lastLsn: number;
    readonly lastEpoch?: number | undefined;
    readonly commitLsn: number;
    readonly load: number;
    readonly hearsLeader: boolean;
    readonly logFormat?: number | undefined;
    readonly knownFormat?: number | undefined;
    readonly clockMs?: number | undefined;
    readonly shippedLsn?: number | undefined;
}
interface MemberIdentity {
    readonly member: string;
    readonly storeId: string;
    readonly incarnation: string;
    readonly address: string;
    readonly url?: string | undefined;
}
interface StateVersion {
    readonly generation: number;
    readonly version: number;
}
interface MemberState extends MemberIdentity, StateVersion {
    readonly report: MemberReport;
}
interface MemberView extends MemberState {
    readonly self: boolean;
    readonly phi: number;
    readonly suspected: boolean;
    readonly silentMs: number;
}
declare class MembershipView {
    readonly members: readonly MemberView[];
    constructor(members: readonly MemberView[]);
    get(member: string): MemberView | undefined;
    hearers(epoch: number): readonly MemberView[];
    leaderSince(epoch: number): MemberView | undefined;
    allVirgin(members: readonly string[]): boolean;
    concerns(): string[];
}
interface MemberStore {
    readonly member: string;
    readonly storeId: string;
}
interface Leader extends MemberStore {
    readonly incarnation: string;
    readonly address: string;
}
interface Recovery extends MemberStore {
    readonly epoch: number;
    readonly lsn: number;
    readonly complete?: true | undefined;
}
interface ClusterRecord {
    readonly clusterId: string;
    readonly epoch: number;
    readonly leader?: Leader | undefined;
    readonly inSync: readonly MemberStore[];
    readonly minInSync: number;
    readonly removed?: readonly MemberStore[] | undefined;
    readonly recovery?: Recovery | undefined;
    readonly renewTimeMs: number;
    readonly leaseDurationMs: number;
}
interface VersionedRecord {
    readonly record: ClusterRecord;
    readonly token: string;
    readonly heldBy?: OutsideHolder | undefined;
}
interface OutsideHolder {
    readonly holder: string;
    readonly leaseMs: number;
}
type ChangeOutcome = {
    readonly outcome: "changed";
    readonly token: string;
} | {
    readonly outcome: "refused";
} | {
    readonly outcome: "failed";
    readonly cause: unknown;
} | {
    readonly outcome: "unknown";
    readonly cause: unknown;
};
interface Coordinator {
    readonly name?: string | undefined;
    read(signal?: AbortSignalLike): Promise<VersionedRecord | undefined>;
    change(token: string | undefined, record: ClusterRecord): Promise<ChangeOutcome>;
    watch(onChange: () => void): () => void;
    close(): Promise<void>;
}
interface Peer {
    readonly member: string | undefined;
    readonly address: string;
    readonly isTerminating: boolean;
}
interface Discovery {
    readonly isPartial?: boolean;
    peers(signal?: AbortSignalLike): Promise<readonly Peer[]>;
    watch(onPeers: (peers: readonly Peer[]) => void): () => void;
    close(): Promise<void>;
}
type Refusal = {
    readonly code: "NOT_LEADER";
    readonly leader?: string | undefined;
} | {
    readonly code: "UNAVAILABLE";
    readonly reason: string;
} | {
    readonly code: "OUTCOME_UNKNOWN";
};
interface ReplicaTimes {
    readonly heartbeatMs: number;
    readonly electionTimeoutMs: number;
    readonly replicaTimeoutMs: number;
    readonly leaseMs: number;
    readonly renewMs: number;
    readonly retryMs: number;
    readonly behindMsMax: number;
    readonly tickMsMax: number;
    readonly keptMs?: number;
}
interface ReplicaLimits {
    readonly inFlightBytesMax: number;
    readonly messageBytesMax: number;
    readonly proposedBytesMax: number;
    readonly entriesKept: number;
    readonly entriesKeptMax: number;
    readonly bytesKept: number;
    readonly bytesKeptMax: number;
}
interface PeerIdentity {
    readonly clusterId: string | undefined;
    readonly member: string;
    readonly storeId: string;
    readonly incarnation: string;
}
type ForwardHandler = (from: PeerIdentity, request: Uint8Array, signal: AbortSignal) => Promise<Uint8Array>;
type PeerProblemKind = "unreachable" | "unauthenticated" | "wrong-cluster" | "wrong-member" | "name-taken" | "version" | "hostile" | "busy";
interface PeerProblem {
    readonly kind: PeerProblemKind;
    readonly member: string | undefined;
    readonly address: string;
    readonly message: string;
}
interface PeerCounters {
    messagesSent: number;
    bytesSent: number;
    messagesReceived: number;
    bytesReceived: number;
    messagesDropped: number;
    connects: number;
    failures: number;
}
interface ListenCounters {
    accepted: number;
    refused: Record<PeerProblemKind, number>;
}
interface PeerTlsFiles {
    readonly ca: string | Buffer;
    readonly cert: string | Buffer;
    readonly key: string | Buffer;
}
type NameInCertificate = ((member: string) => string) | false;
interface PeerTransportOptions {
    readonly identity: PeerIdentity;
    readonly secrets?: readonly string[];
    readonly tls?: PeerTlsFiles;
    readonly nameInCertificate?: NameInCertificate;
    readonly onProblem?: (problem: PeerProblem) => void;
    readonly isInSync?: (storeId: string) => boolean;
    readonly clock?: Clock;
    readonly random?: () => number;
    readonly lookup?: LookupFunction;
    readonly limits?: Partial<PeerLimits>;
}
interface PeerLimits {
    readonly keepaliveMs: number;
    readonly silenceMs: number;
    readonly handshakeMs: number;
    readonly reconnectMsMax: number;
    readonly messageBytesMax: number;
    readonly queueBytesMax: number;
    readonly strangersMax: number;
    readonly fetchesMax: number;
    readonly forwardsMax: number;
}
interface MemberFormat {
    features(): readonly LogFeature[];
    readonly keep?: KeepFormat | undefined;
}
type FormatReport = Pick<MemberReport, "logFormat" | "knownFormat">;
declare function unknownFeatures({ logFormat, knownFormat }: FormatReport, features: readonly LogFeature[]): LogFeature[];
interface NamedLeader {
    readonly leader: string;
    readonly members: readonly string[];
}
interface ReplicaListener {
    onLead(epoch: number): void;
    onFollow(): void;
    onReplace(): Promise<void>;
    onReplaced(store: AppliedStore): void;
    onHalt(reason: string, reopen: boolean): void;
    onRecordUnreadable?(reason: string | undefined): void;
    readonly healing?: HealingListener | undefined;
}
interface HealingListener {
    check(copy: Database, signal: AbortSignal): Promise<void>;
    reopen(): void;
}
interface ClusterMemberOptions {
    readonly directory: string;
    database(path: string): Database;
    readonly member: string;
    readonly address: string;
    readonly url?: string | undefined;
    readonly peers: {
        readonly host: string;
        readonly port: number;
    };
    readonly security: MemberSecurity;
    readonly minInSync: number;
    readonly coordinator: Coordinator | NamedLeader;
    readonly discovery: Discovery;
    readonly listener: ReplicaListener;
    onProblem(problem: string): void;
    load?(): number;
    shortOfRoom?(): string | undefined;
    readonly format?: MemberFormat | undefined;
    readonly times?: Partial<ReplicaTimes>;
    readonly limits?: Partial<ReplicaLimits>;
    readonly messageBytesMax?: number;
    readonly clock?: Clock;
}
interface MemberSecurity extends Pick<PeerTransportOptions, "secrets" | "tls" | "nameInCertificate"> {
    watchTls?(use: (tls: PeerTlsFiles) => void): () => void;
}
interface CoordinatorStatus {
    readonly name: string;
    readonly answers: boolean;
    readonly silentMs: number;
    readonly reason: string | undefined;
}
interface FollowerStatus extends MemberStore {
    readonly inSync: boolean;
    readonly heldLsn: number;
    readonly heldEpoch: number | undefined;
    readonly behind: number;
    readonly silentMs: number;
}
interface ReplicaStatus extends MemberStore {
    readonly clusterId: string | undefined;
    readonly role: "leader" | "follower" | "candidate" | "halted";
    readonly epoch: number;
    readonly leader: string | undefined;
    readonly namedLeader?: string | undefined;
    readonly hearsLeader: boolean;
    readonly lastLsn: number;
    readonly lastEpoch: number;
    readonly durableLsn: number;
    readonly commitLsn: number;
    readonly appliedLsn: number;
    readonly caughtUp: boolean;
    readonly inSync: readonly MemberStore[];
    readonly minInSync: number | undefined;
    readonly minInSyncOfNew: number;
    readonly removed?: readonly MemberStore[] | undefined;
    readonly recovery?: Recovery | undefined;
    readonly followers: readonly FollowerStatus[];
    readonly notWritable: string | undefined;
    readonly handsOver: boolean;
    readonly losses?: string | undefined;
    readonly problem: string | undefined;
    readonly damage?: string | undefined;
    readonly obstacle?: string | undefined;
    readonly mayRecover: boolean;
}
interface Replication {
    propose(operations: Uint8Array): Promise<void>;
    confirm(): Promise<void>;
    onApplied(listener: (operations: Uint8Array) => void): () => void;
    releaseJournal?(): Promise<void>;
}
interface ReplicatedLevelOptions {
    keyEncoding?: string;
    valueEncoding?: string;
}
interface LocalCopy {
    database: Database;
    prefix: Bytes;
    releaseJournal?(): Promise<void>;
    onDamage?(damage: Error): void;
}
type Bytes = Uint8Array;
type PrivateOperation = {
    type: "put";
    key: Bytes;
    value: Bytes;
    replaces?: boolean;
} | {
    type: "del";
    key: Bytes;
};
type IteratorOptions = AbstractIteratorOptions<Bytes, Bytes>;
type ReadOptions = {
    snapshot?: AbstractSnapshot | undefined;
    emptyIfDamaged?: boolean;
};
declare class ReplicatedLevel<K = Bytes, V = Bytes> extends AbstractLevel<Bytes, K, V> {
    #private;
    bucket: LogBucket | undefined;
    constructor(store: AppliedStore, replication: Replication, options?: ReplicatedLevelOptions);
    get localCopy(): LocalCopy;
    get space(): SegmentSpace | undefined;
    checkPlace(): void;
    confirm(): Promise<void>;
    _open(options: {
        createIfMissing?: boolean;
        errorIfExists?: boolean;
    }): Promise<void>;
    _close(): Promise<void>;
    _get(key: Bytes, options: ReadOptions): Promise<Bytes | undefined>;
    _getMany(keys: Bytes[], options: ReadOptions): Promise<(Bytes | undefined)[]>;
    _has(key: Bytes, options: ReadOptions): Promise<boolean>;
    _hasMany(keys: Bytes[], options: ReadOptions): Promise<boolean[]>;
    _iterator(options: IteratorOptions): ReplicatedIterator<K, V>;
    _snapshot(options: object): AbstractSnapshot;
    _put(key: Bytes, value: Bytes): Promise<void>;
    _del(key: Bytes): Promise<void>;
    _batch(operations: readonly PrivateOperation[]): Promise<void>;
    _clear(options: IteratorOptions): Promise<void>;
}
declare class ReplicatedIterator<K, V> extends AbstractIterator<ReplicatedLevel<K, V>, K, V> {
    #private;
    constructor(level: ReplicatedLevel<K, V>, below: AbstractIterator<any, Bytes, Bytes>, options: IteratorOptions);
    _next(): Promise<[
        Bytes,
        Bytes
    ] | undefined>;
    _nextv(size: number): Promise<[
        Bytes,
        Bytes
    ][]>;
    _all(): Promise<[
        Bytes,
        Bytes
    ][]>;
    _seek(target: Bytes, _options: AbstractSeekOptions<Bytes>): void;
    _close(): Promise<void>;
}
interface ReplicaCounters {
    readonly leads: number;
    readonly rejected: Readonly<Record<Refusal["code"], number>>;
}
interface ClusterMemberStatus {
    readonly replica: ReplicaStatus;
    readonly members: MembershipView;
    readonly coordinator: CoordinatorStatus | undefined;
    readonly refusals: ReadonlyMap<string, string>;
    readonly needsMembersToStart: boolean;
    readonly unreached: ReadonlyMap<string, string>;
    readonly outdated?: ReadonlyMap<string, string>;
}
interface ClusterCounters extends ReplicaCounters {
    readonly peers: ReadonlyMap<string, Readonly<PeerCounters>>;
    readonly listen: Readonly<ListenCounters>;
}
declare class ClusterMember {
    #private;
    private constructor();
    static open(options: ClusterMemberOptions): Promise<ClusterMember>;
    get store(): AppliedStore;
    get replication(): Replication;
    get status(): ClusterMemberStatus;
    get counters(): ClusterCounters;
    get peerAddress(): string;
    confirm(): Promise<void>;
    forward(to: string, request: Uint8Array, signal?: AbortSignalLike): Promise<Uint8Array>;
    get forwardBytesMax(): number;
    onForward(handler: ForwardHandler): void;
    whenApplied(lsn: number, callback: () => void): () => void;
    keepForBucket(): void;
    journalOf(epoch: number): LeaderJournal;
    get hasLostAllDisks(): boolean;
    handOver(to?: string): void;
    remove(member: string): void;
    admit(member: string): void;
    setMinInSync(minInSync: number): void;
    recover(waitMs: number): void;
    close(deadlineMs?: number): Promise<void>;
}
export { AppliedStore as A, ClusterMember as c, ReplicatedLevel as m, unknownFeatures as u };
export type { Coordinator as C, Discovery as D, FollowerStatus as F, HealingListener as H, Leader as L, MemberView as M, NamedLeader as N, Peer as P, ReplicaListener as R, VersionedRecord as V, ClusterRecord as a, ChangeOutcome as b, ClusterCounters as d, ClusterMemberOptions as e, ClusterMemberStatus as f, CoordinatorStatus as g, MemberFormat as h, MemberSecurity as i, MemberStore as j, PeerTlsFiles as k, ReplicaStatus as l, Replication as n };
