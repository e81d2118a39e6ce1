import * as _bufbuild_protobuf from "@bufbuild/protobuf";
import { Message, MessageInitShape, DescFile, DescMessage, MessageShape } from "@bufbuild/protobuf";
export { create } from "@bufbuild/protobuf";
import { AppendPart, EventAttributes, CheckedQuery, BlockRange as BlockRange$1, CheckedCursor, CursorWrites } from "@goethe/core/contract";
import * as _goethe_core from "@goethe/core";
import { ConflictingEvents as ConflictingEvents$1, EventQueryItem, GoetheError, ConsumerOptions, HistogramBucket as HistogramBucket$1, Consistency as Consistency$1, CursorDescription as CursorDescription$1, CursorPosition as CursorPosition$1, Durability as Durability$1, LogEvent, Expectation as Expectation$1, SeekOptions, Position as Position$1, TransferProgress as TransferProgress$1, ReadTopics, Receipt as Receipt$1, ReplayResult, Retention as Retention$1, TopicSelector, TopicDescription, TrimResult, VerifyStep, GoetheErrorCode, EventLogApi, RetryApi, OwnReplayOptions, DeadLetterAction, AbortSignalLike, EventReference, TrimOptions } from "@goethe/core";
import { GenMessage, GenService, GenFile, GenEnum } from "@bufbuild/protobuf/codegenv2";
interface SentConflict extends ConflictingEvents$1 {
    match: readonly EventQueryItem[] | undefined;
}
interface SentAppend extends Omit<AppendPart, "unless"> {
    unless?: SentConflict | undefined;
}
interface StreamedAppend extends SentAppend {
    also?: readonly SentAppend[] | undefined;
}
declare function appendToSend(part: AppendPart): SentAppend;
declare function appendRequestSize(part: StreamedAppend): number;
declare const file_goethe_v1_cluster: GenFile;
type DescribeClusterRequest = Message<"goethe.v1.DescribeClusterRequest"> & {};
declare const DescribeClusterRequestSchema: GenMessage<DescribeClusterRequest>;
type DescribeClusterResponse = Message<"goethe.v1.DescribeClusterResponse"> & {
    member: string;
    clusterId: string;
    role: string;
    epoch: bigint;
    leader: string;
    writable: boolean;
    minInSync: number;
    inSync: string[];
    summary: string[];
    members: ClusterMember$1[];
    namedLeader: string;
    furthest: string[];
    coordinator?: Coordinator | undefined;
    concerns: string[];
};
declare const DescribeClusterResponseSchema: GenMessage<DescribeClusterResponse>;
type Coordinator = Message<"goethe.v1.Coordinator"> & {
    name: string;
    answers: boolean;
    silentMs: bigint;
    reason: string;
};
declare const CoordinatorSchema: GenMessage<Coordinator>;
type ClusterMember$1 = Message<"goethe.v1.ClusterMember"> & {
    member: string;
    role: string;
    health: string;
    reason: string;
    inSync: boolean;
    epoch: bigint;
    lastLsn: bigint;
    commitLsn: bigint;
    behind: bigint;
    silentMs: bigint;
    suspected: boolean;
    address: string;
    url: string;
    lastEpoch: bigint;
    shortOfRoom: string;
};
declare const ClusterMemberSchema: GenMessage<ClusterMember$1>;
type HandOverRequest = Message<"goethe.v1.HandOverRequest"> & {
    epoch: bigint;
    to: string;
};
declare const HandOverRequestSchema: GenMessage<HandOverRequest>;
type HandOverResponse = Message<"goethe.v1.HandOverResponse"> & {};
declare const HandOverResponseSchema: GenMessage<HandOverResponse>;
type RemoveMemberRequest = Message<"goethe.v1.RemoveMemberRequest"> & {
    member: string;
};
declare const RemoveMemberRequestSchema: GenMessage<RemoveMemberRequest>;
type RemoveMemberResponse = Message<"goethe.v1.RemoveMemberResponse"> & {};
declare const RemoveMemberResponseSchema: GenMessage<RemoveMemberResponse>;
type AddMemberRequest = Message<"goethe.v1.AddMemberRequest"> & {
    member: string;
};
declare const AddMemberRequestSchema: GenMessage<AddMemberRequest>;
type AddMemberResponse = Message<"goethe.v1.AddMemberResponse"> & {};
declare const AddMemberResponseSchema: GenMessage<AddMemberResponse>;
type SetMinInSyncRequest = Message<"goethe.v1.SetMinInSyncRequest"> & {
    minInSync: number;
};
declare const SetMinInSyncRequestSchema: GenMessage<SetMinInSyncRequest>;
type SetMinInSyncResponse = Message<"goethe.v1.SetMinInSyncResponse"> & {};
declare const SetMinInSyncResponseSchema: GenMessage<SetMinInSyncResponse>;
type RecoverRequest = Message<"goethe.v1.RecoverRequest"> & {};
declare const RecoverRequestSchema: GenMessage<RecoverRequest>;
type RecoverResponse = Message<"goethe.v1.RecoverResponse"> & {};
declare const RecoverResponseSchema: GenMessage<RecoverResponse>;
declare const Cluster: GenService<{
    describeCluster: {
        methodKind: "unary";
        input: typeof DescribeClusterRequestSchema;
        output: typeof DescribeClusterResponseSchema;
    };
    handOver: {
        methodKind: "unary";
        input: typeof HandOverRequestSchema;
        output: typeof HandOverResponseSchema;
    };
    removeMember: {
        methodKind: "unary";
        input: typeof RemoveMemberRequestSchema;
        output: typeof RemoveMemberResponseSchema;
    };
    addMember: {
        methodKind: "unary";
        input: typeof AddMemberRequestSchema;
        output: typeof AddMemberResponseSchema;
    };
    setMinInSync: {
        methodKind: "unary";
        input: typeof SetMinInSyncRequestSchema;
        output: typeof SetMinInSyncResponseSchema;
    };
    recover: {
        methodKind: "unary";
        input: typeof RecoverRequestSchema;
        output: typeof RecoverResponseSchema;
    };
}>;
interface ClusterStatus {
    member: string;
    clusterId: string | undefined;
    role: string;
    epoch: number;
    leader: string | undefined;
    namedLeader: string | undefined;
    writable: boolean;
    minInSync: number | undefined;
    inSync: string[];
    furthest: string[];
    summary: string[];
    concerns: string[];
    coordinator: ClusterCoordinator | undefined;
    members: ClusterMember[];
}
interface ClusterCoordinator {
    name: string;
    answers: boolean;
    silentMs: number;
    reason: string | undefined;
}
interface ClusterMember {
    member: string;
    role: string | undefined;
    health: string;
    reason: string | undefined;
    shortOfRoom: string | undefined;
    inSync: boolean;
    epoch: number;
    lastLsn: number;
    lastEpoch: number | undefined;
    commitLsn: number;
    behind: number;
    silentMs: number;
    suspected: boolean;
    address: string;
    url: string | undefined;
}
declare function clusterToMessage(status: ClusterStatus): DescribeClusterResponse;
declare function clusterFromMessage(message: DescribeClusterResponse): ClusterStatus;
declare const file_goethe_v1_error: GenFile;
type Error = Message<"goethe.v1.Error"> & {
    code: string;
    message: string;
    topic: string;
    consumer: string;
    lastId?: bigint | undefined;
    lastSequence?: bigint | undefined;
    expectedSequence?: bigint | undefined;
    retryDelayMs?: bigint | undefined;
    leader: string;
    leaderUrl: string;
    firstId?: bigint | undefined;
    firstSequence?: bigint | undefined;
    idempotencyKey: string;
    needsNewerServer: boolean;
    issuesJson: string;
};
declare const ErrorSchema: GenMessage<Error>;
declare const file_goethe_v1_read: GenFile;
type Selector = Message<"goethe.v1.Selector"> & {
    topics: {
        value: string;
        case: "topic";
    } | {
        value: string;
        case: "prefix";
    } | {
        value: TopicList;
        case: "list";
    } | {
        case: undefined;
        value?: undefined;
    };
};
declare const SelectorSchema: GenMessage<Selector>;
type TopicList = Message<"goethe.v1.TopicList"> & {
    topics: string[];
};
declare const TopicListSchema: GenMessage<TopicList>;
type QueryItem = Message<"goethe.v1.QueryItem"> & {
    types: string[];
    tags: string[];
};
declare const QueryItemSchema: GenMessage<QueryItem>;
type Position = Message<"goethe.v1.Position"> & {
    at: {
        value: Edge;
        case: "edge";
    } | {
        value: bigint;
        case: "id";
    } | {
        value: bigint;
        case: "sequence";
    } | {
        value: bigint;
        case: "after";
    } | {
        value: string;
        case: "cursor";
    } | {
        case: undefined;
        value?: undefined;
    };
};
declare const PositionSchema: GenMessage<Position>;
type ReadRequest = Message<"goethe.v1.ReadRequest"> & {
    topics?: Selector | undefined;
    from?: Position | undefined;
    to?: bigint | undefined;
    reverse: boolean;
    limit?: bigint | undefined;
    follow: boolean;
    consistency: Consistency;
    match: QueryItem[];
    attributes: boolean;
    mergedBlocks: boolean;
    keyTags: boolean;
    point?: string | undefined;
};
declare const ReadRequestSchema: GenMessage<ReadRequest>;
type ReadResponse = Message<"goethe.v1.ReadResponse"> & {
    blocks: BlockRange[];
    beganAfter?: bigint | undefined;
    point?: string | undefined;
    nextBytes?: bigint | undefined;
};
declare const ReadResponseSchema: GenMessage<ReadResponse>;
type ReadPagesRequest = Message<"goethe.v1.ReadPagesRequest"> & {
    pages: PageRequest[];
};
declare const ReadPagesRequestSchema: GenMessage<ReadPagesRequest>;
type PageRequest = Message<"goethe.v1.PageRequest"> & {
    number: bigint;
    read?: ReadRequest | undefined;
    load: boolean;
    call?: ShortCall | undefined;
};
declare const PageRequestSchema: GenMessage<PageRequest>;
type ShortCall = Message<"goethe.v1.ShortCall"> & {
    method: string;
    request: Uint8Array;
};
declare const ShortCallSchema: GenMessage<ShortCall>;
type ReadPagesResponse = Message<"goethe.v1.ReadPagesResponse"> & {
    pages: Page[];
};
declare const ReadPagesResponseSchema: GenMessage<ReadPagesResponse>;
type Page = Message<"goethe.v1.Page"> & {
    number: bigint;
    read?: ReadResponse | undefined;
    more: boolean;
    loaded?: LoadedEvents | undefined;
    response?: Uint8Array | undefined;
    error?: Error | undefined;
};
declare const PageSchema: GenMessage<Page>;
type LoadedEvents = Message<"goethe.v1.LoadedEvents"> & {
    topic: string;
    block?: EventBlock | undefined;
    ids: bigint[];
    sequences: bigint[];
};
declare const LoadedEventsSchema: GenMessage<LoadedEvents>;
type BlockRange = Message<"goethe.v1.BlockRange"> & {
    topic: string;
    block?: EventBlock | undefined;
    from: number;
    to?: number | undefined;
};
declare const BlockRangeSchema: GenMessage<BlockRange>;
type EventBlock = Message<"goethe.v1.EventBlock"> & {
    firstId: bigint;
    firstSequence: bigint;
    count: number;
    checksum: number;
    payloads: Uint8Array[];
    attributes?: BlockAttributes | undefined;
    idGaps: bigint[];
};
declare const EventBlockSchema: GenMessage<EventBlock>;
type BlockAttributes = Message<"goethe.v1.BlockAttributes"> & {
    types: string[];
    tags: string[];
    typeOf: number[];
    tagsOf: number[];
    metadata: string[];
};
declare const BlockAttributesSchema: GenMessage<BlockAttributes>;
type Event$1 = Message<"goethe.v1.Event"> & {
    topic: string;
    id: bigint;
    sequence: bigint;
    payload: Uint8Array;
    type: string;
    tags: string[];
    metadata: string;
};
declare const EventSchema$1: GenMessage<Event$1>;
type SeekRequest = Message<"goethe.v1.SeekRequest"> & {
    topic: string;
    position?: Position | undefined;
    nearest: Nearest;
    consistency: Consistency;
};
declare const SeekRequestSchema: GenMessage<SeekRequest>;
type SeekResponse = Message<"goethe.v1.SeekResponse"> & {
    event?: Event$1 | undefined;
};
declare const SeekResponseSchema: GenMessage<SeekResponse>;
declare enum Edge {
    UNSPECIFIED = 0,
    START = 1,
    END = 2
}
declare const EdgeSchema: GenEnum<Edge>;
declare enum Consistency {
    UNSPECIFIED = 0,
    LOCAL = 1,
    LINEARIZABLE = 2
}
declare const ConsistencySchema: GenEnum<Consistency>;
declare enum Nearest {
    UNSPECIFIED = 0,
    NEXT = 1,
    PREVIOUS = 2,
    CLOSEST = 3
}
declare const NearestSchema: GenEnum<Nearest>;
declare const file_goethe_v1_cursors: GenFile;
type OpenCursorRequest = Message<"goethe.v1.OpenCursorRequest"> & {
    topic: string;
    consumer: string;
    from?: Position | undefined;
    hold?: boolean | undefined;
    match: QueryItem[];
    ifUnused: boolean;
};
declare const OpenCursorRequestSchema: GenMessage<OpenCursorRequest>;
type OpenCursorResponse = Message<"goethe.v1.OpenCursorResponse"> & {
    session: bigint;
    id: bigint;
    sequence: bigint;
};
declare const OpenCursorResponseSchema: GenMessage<OpenCursorResponse>;
type GetCursorRequest = Message<"goethe.v1.GetCursorRequest"> & {
    topic: string;
    consumer: string;
    consistency: Consistency;
    match: QueryItem[];
    checkStart: boolean;
};
declare const GetCursorRequestSchema: GenMessage<GetCursorRequest>;
type GetCursorResponse = Message<"goethe.v1.GetCursorResponse"> & {
    position?: CursorPosition | undefined;
    lag: bigint;
    matchingLag?: bigint | undefined;
    startsAnew: boolean;
};
declare const GetCursorResponseSchema: GenMessage<GetCursorResponse>;
type CursorPosition = Message<"goethe.v1.CursorPosition"> & {
    id: bigint;
    sequence: bigint;
    updatedAtMs: bigint;
};
declare const CursorPositionSchema: GenMessage<CursorPosition>;
type CommitCursorRequest = Message<"goethe.v1.CommitCursorRequest"> & {
    topic: string;
    consumer: string;
    id: bigint;
    sequence: bigint;
    session?: bigint | undefined;
    hold?: boolean | undefined;
    point?: string | undefined;
    refusePassed: boolean;
    match: QueryItem[];
};
declare const CommitCursorRequestSchema: GenMessage<CommitCursorRequest>;
type CommitCursorResponse = Message<"goethe.v1.CommitCursorResponse"> & {
    session: bigint;
};
declare const CommitCursorResponseSchema: GenMessage<CommitCursorResponse>;
type SeekCursorRequest = Message<"goethe.v1.SeekCursorRequest"> & {
    topic: string;
    consumer: string;
    position?: Position | undefined;
    hold?: boolean | undefined;
};
declare const SeekCursorRequestSchema: GenMessage<SeekCursorRequest>;
type SeekCursorResponse = Message<"goethe.v1.SeekCursorResponse"> & {
    session: bigint;
};
declare const SeekCursorResponseSchema: GenMessage<SeekCursorResponse>;
type DeleteCursorRequest = Message<"goethe.v1.DeleteCursorRequest"> & {
    topic: string;
    consumer: string;
};
declare const DeleteCursorRequestSchema: GenMessage<DeleteCursorRequest>;
type DeleteCursorResponse = Message<"goethe.v1.DeleteCursorResponse"> & {};
declare const DeleteCursorResponseSchema: GenMessage<DeleteCursorResponse>;
type PauseConsumerRequest = Message<"goethe.v1.PauseConsumerRequest"> & {
    topic: string;
    consumer: string;
};
declare const PauseConsumerRequestSchema: GenMessage<PauseConsumerRequest>;
type PauseConsumerResponse = Message<"goethe.v1.PauseConsumerResponse"> & {};
declare const PauseConsumerResponseSchema: GenMessage<PauseConsumerResponse>;
type ResumeConsumerRequest = Message<"goethe.v1.ResumeConsumerRequest"> & {
    topic: string;
    consumer: string;
};
declare const ResumeConsumerRequestSchema: GenMessage<ResumeConsumerRequest>;
type ResumeConsumerResponse = Message<"goethe.v1.ResumeConsumerResponse"> & {};
declare const ResumeConsumerResponseSchema: GenMessage<ResumeConsumerResponse>;
type RetryNowRequest = Message<"goethe.v1.RetryNowRequest"> & {
    topic: string;
    consumer: string;
    match: QueryItem[];
    id?: bigint | undefined;
};
declare const RetryNowRequestSchema: GenMessage<RetryNowRequest>;
type RetryNowResponse = Message<"goethe.v1.RetryNowResponse"> & {
    count: bigint;
};
declare const RetryNowResponseSchema: GenMessage<RetryNowResponse>;
type SetHoldRequest = Message<"goethe.v1.SetHoldRequest"> & {
    topic: string;
    consumer: string;
    hold: boolean;
};
declare const SetHoldRequestSchema: GenMessage<SetHoldRequest>;
type SetHoldResponse = Message<"goethe.v1.SetHoldResponse"> & {
    exists: boolean;
};
declare const SetHoldResponseSchema: GenMessage<SetHoldResponse>;
type ListCursorsRequest = Message<"goethe.v1.ListCursorsRequest"> & {
    topic: string;
    limit: number;
    after?: CursorName$1 | undefined;
};
declare const ListCursorsRequestSchema: GenMessage<ListCursorsRequest>;
type CursorName$1 = Message<"goethe.v1.CursorName"> & {
    topic: string;
    consumer: string;
};
declare const CursorNameSchema: GenMessage<CursorName$1>;
type ListCursorsResponse = Message<"goethe.v1.ListCursorsResponse"> & {
    cursors: CursorDescription[];
};
declare const ListCursorsResponseSchema: GenMessage<ListCursorsResponse>;
type CursorDescription = Message<"goethe.v1.CursorDescription"> & {
    topic: string;
    consumer: string;
    position?: CursorPosition | undefined;
    lag: bigint;
    hold: boolean;
    acknowledgedAhead: bigint;
    inFlight: bigint;
    retrying: bigint;
    failed: bigint;
    lastDeadLetterTopic: string;
    lastDeadLetterSequence: bigint;
    paused: boolean;
    running: bigint;
    limit?: LimitDescription | undefined;
    isLagPartial: boolean;
    waiting?: bigint | undefined;
    isWaitingPartial: boolean;
    oldestWaitingAtMs?: bigint | undefined;
    postponed: bigint;
    lost: bigint;
    lastLostAtMs?: bigint | undefined;
};
declare const CursorDescriptionSchema: GenMessage<CursorDescription>;
type LimitDescription = Message<"goethe.v1.LimitDescription"> & {
    name: string;
    concurrency?: bigint | undefined;
    count?: bigint | undefined;
    perMs?: bigint | undefined;
    priority: bigint;
    running: bigint;
};
declare const LimitDescriptionSchema: GenMessage<LimitDescription>;
declare const file_goethe_v1_consume: GenFile;
type ConsumeRequest = Message<"goethe.v1.ConsumeRequest"> & {
    open?: ConsumeOpen | undefined;
    credit: number;
    acks: bigint[];
    nacks: Nack[];
    extends: bigint[];
    releases: bigint[];
    begun: bigint;
    awaited: bigint;
    busy?: BusyKeys | undefined;
    busyCount?: number | undefined;
    ping: bigint;
    withdraw: boolean;
};
declare const ConsumeRequestSchema: GenMessage<ConsumeRequest>;
type BusyKeys = Message<"goethe.v1.BusyKeys"> & {
    keys: string[];
};
declare const BusyKeysSchema: GenMessage<BusyKeys>;
type ConsumeOpen = Message<"goethe.v1.ConsumeOpen"> & {
    topic: string;
    consumer: string;
    from?: Position | undefined;
    maxInFlight: number;
    ackTimeoutMs: bigint;
    maxAttempts: bigint;
    deadLetter: string;
    instance: string;
    received: bigint;
    tellsBegun: boolean;
    retryDelayMs?: bigint | undefined;
    retryDelayMsMax?: bigint | undefined;
    match: QueryItem[];
    orderBy: string;
    endsWithLog: boolean;
    tellsEnd: boolean;
    inheritProgress: boolean;
    limit?: WorkerLimit | undefined;
    delayFirstRetry: boolean;
    workerId: string;
    limitEach?: WorkerLimitEach | undefined;
    hold: boolean;
    lastAttemptAlone: boolean;
    aloneMs: bigint;
    usesBatches: boolean;
};
declare const ConsumeOpenSchema: GenMessage<ConsumeOpen>;
type WorkerLimitEach = Message<"goethe.v1.WorkerLimitEach"> & {
    by: string;
    concurrency: number;
    count: number;
    perMs: bigint;
};
declare const WorkerLimitEachSchema: GenMessage<WorkerLimitEach>;
type WorkerLimit = Message<"goethe.v1.WorkerLimit"> & {
    name: string;
    concurrency: number;
    count: number;
    perMs: bigint;
    priority: number;
};
declare const WorkerLimitSchema: GenMessage<WorkerLimit>;
type Nack = Message<"goethe.v1.Nack"> & {
    number: bigint;
    delayMs?: bigint | undefined;
    error: string;
    permanent: boolean;
    postpone: boolean;
    stack: string;
};
declare const NackSchema: GenMessage<Nack>;
type ConsumeResponse = Message<"goethe.v1.ConsumeResponse"> & {
    instance: string;
    deliveries: Delivery[];
    settlements: Settlement$1[];
    countsBegun: boolean;
    selects: boolean;
    knowsPermanent: boolean;
    nextBytes?: bigint | undefined;
    knowsInheritance: boolean;
    warnings: string[];
    knowsLimits: boolean;
    pong: bigint;
    recall: boolean;
    knownOptions: string[];
};
declare const ConsumeResponseSchema: GenMessage<ConsumeResponse>;
type Delivery = Message<"goethe.v1.Delivery"> & {
    number: bigint;
    id: bigint;
    sequence: bigint;
    attempt: number;
    payload: Uint8Array;
    type: string;
    tags: string[];
    metadata: string;
    topic: string;
};
declare const DeliverySchema: GenMessage<Delivery>;
type Settlement$1 = Message<"goethe.v1.Settlement"> & {
    numbers: bigint[];
    error?: Error | undefined;
};
declare const SettlementSchema: GenMessage<Settlement$1>;
type ReplayDeadLettersRequest = Message<"goethe.v1.ReplayDeadLettersRequest"> & {
    topic: string;
    match: QueryItem[];
    consumer: string;
    limit?: bigint | undefined;
    within: Selector[];
};
declare const ReplayDeadLettersRequestSchema: GenMessage<ReplayDeadLettersRequest>;
type ReplayDeadLettersResponse = Message<"goethe.v1.ReplayDeadLettersResponse"> & {
    count: bigint;
    unknown: bigint;
    refused: bigint;
    refusalReason: string;
};
declare const ReplayDeadLettersResponseSchema: GenMessage<ReplayDeadLettersResponse>;
type WaitForIdleRequest = Message<"goethe.v1.WaitForIdleRequest"> & {
    consumer?: ConsumeOpen | undefined;
    waitForRetries: boolean;
};
declare const WaitForIdleRequestSchema: GenMessage<WaitForIdleRequest>;
type WaitForIdleResponse = Message<"goethe.v1.WaitForIdleResponse"> & {
    idle: boolean;
    warnings: string[];
};
declare const WaitForIdleResponseSchema: GenMessage<WaitForIdleResponse>;
type SettleDeadLetterRequest = Message<"goethe.v1.SettleDeadLetterRequest"> & {
    topic: string;
    id: bigint;
    discard: boolean;
    within: Selector[];
};
declare const SettleDeadLetterRequestSchema: GenMessage<SettleDeadLetterRequest>;
type SettleDeadLetterResponse = Message<"goethe.v1.SettleDeadLetterResponse"> & {
    settled: boolean;
};
declare const SettleDeadLetterResponseSchema: GenMessage<SettleDeadLetterResponse>;
type DescribeConsumerRequest = Message<"goethe.v1.DescribeConsumerRequest"> & {
    topic: string;
    consumer: string;
    limit?: number | undefined;
    backlog: boolean;
};
declare const DescribeConsumerRequestSchema: GenMessage<DescribeConsumerRequest>;
type DescribeConsumerResponse = Message<"goethe.v1.DescribeConsumerResponse"> & {
    instances: number;
    delayed: DelayedEvent[];
    handled: HandledRange[];
    running: RunningEvent[];
    paused: boolean;
    limit?: LimitDescription | undefined;
    backlog?: ConsumerBacklog | undefined;
};
declare const DescribeConsumerResponseSchema: GenMessage<DescribeConsumerResponse>;
type ConsumerBacklog = Message<"goethe.v1.ConsumerBacklog"> & {
    waiting: BacklogEvent[];
    limitEach?: LimitEachDescription | undefined;
};
declare const ConsumerBacklogSchema: GenMessage<ConsumerBacklog>;
type BacklogEvent = Message<"goethe.v1.BacklogEvent"> & {
    topic: string;
    id: bigint;
    sequence: bigint;
};
declare const BacklogEventSchema: GenMessage<BacklogEvent>;
type LimitEachDescription = Message<"goethe.v1.LimitEachDescription"> & {
    by: string;
    concurrency?: bigint | undefined;
    count?: bigint | undefined;
    perMs?: bigint | undefined;
    busiest: BusyValue[];
    isPartial: boolean;
};
declare const LimitEachDescriptionSchema: GenMessage<LimitEachDescription>;
type BusyValue = Message<"goethe.v1.BusyValue"> & {
    value: string;
    running: number;
    waiting: number;
};
declare const BusyValueSchema: GenMessage<BusyValue>;
type RunningEvent = Message<"goethe.v1.RunningEvent"> & {
    topic: string;
    id: bigint;
    sequence: bigint;
    attempt: bigint;
    startedAtMs: bigint;
};
declare const RunningEventSchema: GenMessage<RunningEvent>;
type HandledRange = Message<"goethe.v1.HandledRange"> & {
    from: bigint;
    to: bigint;
};
declare const HandledRangeSchema: GenMessage<HandledRange>;
type DelayedEvent = Message<"goethe.v1.DelayedEvent"> & {
    topic: string;
    id: bigint;
    sequence: bigint;
    attempts: bigint;
    nextAttemptAtMs: bigint;
    error?: string | undefined;
};
declare const DelayedEventSchema: GenMessage<DelayedEvent>;
interface ConsumeCommand {
    open?: ConsumeOpen | undefined;
    credit: number;
    acks: number[];
    nacks: SentNack[];
    extends: number[];
    releases: number[];
    begun?: number | undefined;
    awaited?: number | undefined;
    busy?: readonly string[] | undefined;
    busyCount?: number | undefined;
    ping?: number | undefined;
    withdraw?: boolean | undefined;
}
interface SentNack {
    number: number;
    delayMs: number | undefined;
    error?: string | undefined;
    permanent?: boolean | undefined;
    postpone?: boolean | undefined;
    stack?: string | undefined;
}
interface SentDelivery {
    number: number;
    id: bigint;
    sequence: number;
    attempt: number;
    payload: Uint8Array;
    attributes?: EventAttributes | undefined;
    topic?: string | undefined;
}
interface Settlement {
    numbers: number[];
    error: GoetheError | undefined;
}
interface ConsumeReport {
    instance: string;
    deliveries: SentDelivery[];
    settlements: Settlement[];
    countsBegun?: boolean | undefined;
    selects?: boolean | undefined;
    knowsPermanent?: boolean | undefined;
    knowsInheritance?: boolean | undefined;
    knowsLimits?: boolean | undefined;
    knownOptions?: readonly string[] | undefined;
    pong?: number | undefined;
    recall?: boolean | undefined;
    warnings?: string[] | undefined;
    nextBytes?: number | undefined;
}
declare function optionsToMessage(options: ConsumerOptions, instance?: MessageInitShape<typeof ConsumeOpenSchema>): ConsumeOpen;
declare function optionsFromMessage(open: ConsumeOpen): ConsumerOptions;
declare const knownOptions: readonly string[];
declare function unknownOption(options: ConsumerOptions, report: ConsumeReport): string | undefined;
declare const file_goethe_v1_append: GenFile;
type AppendRequest = Message<"goethe.v1.AppendRequest"> & {
    topic: string;
    payloads: Uint8Array[];
    expect?: Expectation | undefined;
    producer?: Producer | undefined;
    time?: bigint | undefined;
    also: AppendRequest[];
    events: NewEvent[];
    unless?: ConflictingEvents | undefined;
    keepRecords: boolean;
    schedule: ScheduleEntry[];
    unschedule: UnscheduleEntry[];
    eventsWithSchedule: NewEvent[];
    idempotency?: Idempotency | undefined;
};
declare const AppendRequestSchema: GenMessage<AppendRequest>;
type Idempotency = Message<"goethe.v1.Idempotency"> & {
    topic: string;
    key: string;
    fingerprint: string;
};
declare const IdempotencySchema: GenMessage<Idempotency>;
type ScheduleEntry = Message<"goethe.v1.ScheduleEntry"> & {
    topic: string;
    key: string;
    event?: NewEvent | undefined;
    time: {
        value: bigint;
        case: "atMs";
    } | {
        value: bigint;
        case: "delayMs";
    } | {
        case: undefined;
        value?: undefined;
    };
    unless?: ConflictingEvents | undefined;
    recurrence?: Recurrence | undefined;
};
declare const ScheduleEntrySchema: GenMessage<ScheduleEntry>;
type Recurrence = Message<"goethe.v1.Recurrence"> & {
    cron: string;
    timeZone: string;
    everyMs: bigint;
};
declare const RecurrenceSchema: GenMessage<Recurrence>;
type UnscheduleEntry = Message<"goethe.v1.UnscheduleEntry"> & {
    topic: string;
    key: string;
};
declare const UnscheduleEntrySchema: GenMessage<UnscheduleEntry>;
type NewEvent = Message<"goethe.v1.NewEvent"> & {
    payload: Uint8Array;
    type: string;
    tags: string[];
    metadata: string;
};
declare const NewEventSchema: GenMessage<NewEvent>;
type ConflictingEvents = Message<"goethe.v1.ConflictingEvents"> & {
    match: QueryItem[];
    topics?: Selector | undefined;
    after: bigint;
};
declare const ConflictingEventsSchema: GenMessage<ConflictingEvents>;
type Expectation = Message<"goethe.v1.Expectation"> & {
    topic: {
        value: boolean;
        case: "empty";
    } | {
        value: bigint;
        case: "lastId";
    } | {
        value: bigint;
        case: "lastSequence";
    } | {
        case: undefined;
        value?: undefined;
    };
    exists: boolean;
};
declare const ExpectationSchema: GenMessage<Expectation>;
type Producer = Message<"goethe.v1.Producer"> & {
    id: string;
    sequence: bigint;
    forgetEarlier: boolean;
};
declare const ProducerSchema: GenMessage<Producer>;
type AppendResponse = Message<"goethe.v1.AppendResponse"> & {
    receipt?: Receipt | undefined;
};
declare const AppendResponseSchema: GenMessage<AppendResponse>;
type Receipt = Message<"goethe.v1.Receipt"> & {
    topic: string;
    firstId: bigint;
    firstSequence: bigint;
    count: number;
    durability: Durability;
    repeated: boolean;
    also: Receipt[];
};
declare const ReceiptSchema: GenMessage<Receipt>;
type AppendStreamRequest = Message<"goethe.v1.AppendStreamRequest"> & {
    appends: AppendRequest[];
};
declare const AppendStreamRequestSchema: GenMessage<AppendStreamRequest>;
type AppendStreamResponse = Message<"goethe.v1.AppendStreamResponse"> & {
    results: AppendResult[];
};
declare const AppendStreamResponseSchema: GenMessage<AppendStreamResponse>;
type AppendResult = Message<"goethe.v1.AppendResult"> & {
    result: {
        value: Receipt;
        case: "receipt";
    } | {
        value: Error;
        case: "error";
    } | {
        case: undefined;
        value?: undefined;
    };
};
declare const AppendResultSchema: GenMessage<AppendResult>;
type AppendAllRequest = Message<"goethe.v1.AppendAllRequest"> & {
    entries: AppendRequest[];
};
declare const AppendAllRequestSchema: GenMessage<AppendAllRequest>;
type AppendAllResponse = Message<"goethe.v1.AppendAllResponse"> & {
    receipts: Receipt[];
};
declare const AppendAllResponseSchema: GenMessage<AppendAllResponse>;
declare enum Durability {
    UNSPECIFIED = 0,
    MEMORY = 1,
    OS = 2,
    FSYNC = 3
}
declare const DurabilitySchema: GenEnum<Durability>;
declare const file_goethe_v1_administration: GenFile;
type ListTopicsRequest = Message<"goethe.v1.ListTopicsRequest"> & {
    prefix: string;
    after: string;
    limit: number;
    trimmedAfter?: bigint | undefined;
    deletedAfter?: bigint | undefined;
};
declare const ListTopicsRequestSchema: GenMessage<ListTopicsRequest>;
type ListTopicsResponse = Message<"goethe.v1.ListTopicsResponse"> & {
    topics: string[];
    onlyTrimmed: boolean;
};
declare const ListTopicsResponseSchema: GenMessage<ListTopicsResponse>;
type DescribeTopicRequest = Message<"goethe.v1.DescribeTopicRequest"> & {
    topic: string;
    consistency: Consistency;
};
declare const DescribeTopicRequestSchema: GenMessage<DescribeTopicRequest>;
type DescribeTopicResponse = Message<"goethe.v1.DescribeTopicResponse"> & {
    topic: string;
    createdAtMs: bigint;
    first?: EventPlace | undefined;
    last?: EventPlace | undefined;
    count: bigint;
    bytes: bigint;
    retention?: Retention | undefined;
};
declare const DescribeTopicResponseSchema: GenMessage<DescribeTopicResponse>;
type EventPlace = Message<"goethe.v1.EventPlace"> & {
    id: bigint;
    sequence: bigint;
};
declare const EventPlaceSchema: GenMessage<EventPlace>;
type Retention = Message<"goethe.v1.Retention"> & {
    ageMs?: bigint | undefined;
    bytes?: bigint | undefined;
    count?: bigint | undefined;
};
declare const RetentionSchema: GenMessage<Retention>;
type HistogramRequest = Message<"goethe.v1.HistogramRequest"> & {
    topics?: Selector | undefined;
    from?: bigint | undefined;
    to?: bigint | undefined;
    interval: string;
    since?: bigint | undefined;
    until?: bigint | undefined;
    timeZone?: string | undefined;
};
declare const HistogramRequestSchema: GenMessage<HistogramRequest>;
type HistogramResponse = Message<"goethe.v1.HistogramResponse"> & {
    buckets: HistogramBucket[];
    knowsPeriods: boolean;
};
declare const HistogramResponseSchema: GenMessage<HistogramResponse>;
type HistogramBucket = Message<"goethe.v1.HistogramBucket"> & {
    startMs: bigint;
    count: bigint;
    bytes: bigint;
};
declare const HistogramBucketSchema: GenMessage<HistogramBucket>;
type SetRetentionRequest = Message<"goethe.v1.SetRetentionRequest"> & {
    topic: string;
    retention?: Retention | undefined;
};
declare const SetRetentionRequestSchema: GenMessage<SetRetentionRequest>;
type SetRetentionResponse = Message<"goethe.v1.SetRetentionResponse"> & {};
declare const SetRetentionResponseSchema: GenMessage<SetRetentionResponse>;
type TrimTopicRequest = Message<"goethe.v1.TrimTopicRequest"> & {
    topic: string;
    before?: Position | undefined;
};
declare const TrimTopicRequestSchema: GenMessage<TrimTopicRequest>;
type TrimTopicResponse = Message<"goethe.v1.TrimTopicResponse"> & {
    count: bigint;
    throughSequence: bigint;
    heldBy: string;
};
declare const TrimTopicResponseSchema: GenMessage<TrimTopicResponse>;
type RedactEventsRequest = Message<"goethe.v1.RedactEventsRequest"> & {
    topics?: Selector | undefined;
    match: QueryItem[];
    reason: string;
    settings?: RedactSettings | undefined;
};
declare const RedactEventsRequestSchema: GenMessage<RedactEventsRequest>;
type RedactSettings = Message<"goethe.v1.RedactSettings"> & {
    reason: string;
    keepTags: string[];
    dryRun: boolean;
};
declare const RedactSettingsSchema: GenMessage<RedactSettings>;
type RedactEventsResponse = Message<"goethe.v1.RedactEventsResponse"> & {
    count: bigint;
    warnings: string[];
};
declare const RedactEventsResponseSchema: GenMessage<RedactEventsResponse>;
type WaitForErasureRequest = Message<"goethe.v1.WaitForErasureRequest"> & {
    upTo: bigint;
};
declare const WaitForErasureRequestSchema: GenMessage<WaitForErasureRequest>;
type WaitForErasureResponse = Message<"goethe.v1.WaitForErasureResponse"> & {
    erased: boolean;
    upTo: bigint;
};
declare const WaitForErasureResponseSchema: GenMessage<WaitForErasureResponse>;
type DeleteTopicRequest = Message<"goethe.v1.DeleteTopicRequest"> & {
    topic: string;
};
declare const DeleteTopicRequestSchema: GenMessage<DeleteTopicRequest>;
type DeleteTopicResponse = Message<"goethe.v1.DeleteTopicResponse"> & {};
declare const DeleteTopicResponseSchema: GenMessage<DeleteTopicResponse>;
type DeleteTopicIfRequest = Message<"goethe.v1.DeleteTopicIfRequest"> & {
    topic: string;
    lastId?: bigint | undefined;
    ifUnused: boolean;
};
declare const DeleteTopicIfRequestSchema: GenMessage<DeleteTopicIfRequest>;
type DeleteTopicIfResponse = Message<"goethe.v1.DeleteTopicIfResponse"> & {};
declare const DeleteTopicIfResponseSchema: GenMessage<DeleteTopicIfResponse>;
type VerifyRequest = Message<"goethe.v1.VerifyRequest"> & {};
declare const VerifyRequestSchema: GenMessage<VerifyRequest>;
type VerifyResponse = Message<"goethe.v1.VerifyResponse"> & {
    step: {
        value: VerifyProgress;
        case: "progress";
    } | {
        value: VerifyProblem;
        case: "problem";
    } | {
        case: undefined;
        value?: undefined;
    };
};
declare const VerifyResponseSchema: GenMessage<VerifyResponse>;
type VerifyProgress = Message<"goethe.v1.VerifyProgress"> & {
    phase: string;
    checked: bigint;
};
declare const VerifyProgressSchema: GenMessage<VerifyProgress>;
type VerifyProblem = Message<"goethe.v1.VerifyProblem"> & {
    keyspace: string;
    topic?: string | undefined;
    key: string;
    message: string;
    file?: string | undefined;
};
declare const VerifyProblemSchema: GenMessage<VerifyProblem>;
type StatusRequest = Message<"goethe.v1.StatusRequest"> & {};
declare const StatusRequestSchema: GenMessage<StatusRequest>;
type StatusResponse = Message<"goethe.v1.StatusResponse"> & {
    logId: string;
    version: string;
    lastId: bigint;
    durability: Durability;
    indexIntervalMs: bigint;
    writable: boolean;
    reason: string;
    now: bigint;
    eventBytesMax: bigint;
    messageBytesMax: bigint;
    pendingErasures: bigint;
    bucket?: BucketStatus | undefined;
    postgres?: PostgresStatus | undefined;
};
declare const StatusResponseSchema: GenMessage<StatusResponse>;
type PostgresStatus = Message<"goethe.v1.PostgresStatus"> & {
    isReachable: boolean;
    address: string;
    schema: string;
    serverVersion: string;
    schemaVersion: number;
    roundTripMs: number;
    synchronousCommit: string;
    hasSynchronousStandbys: boolean;
    lockWaiters: number;
    lockWaitMs: number;
};
declare const PostgresStatusSchema: GenMessage<PostgresStatus>;
type BucketStatus = Message<"goethe.v1.BucketStatus"> & {
    url: string;
    role: string;
    acknowledges: boolean;
    behindMs: bigint;
    behindBytes: bigint;
    restorableFrom?: bigint | undefined;
    errorCode: string;
    errorMessage: string;
    warnings: string[];
};
declare const BucketStatusSchema: GenMessage<BucketStatus>;
type PurgeBucketRequest = Message<"goethe.v1.PurgeBucketRequest"> & {};
declare const PurgeBucketRequestSchema: GenMessage<PurgeBucketRequest>;
type PurgeBucketResponse = Message<"goethe.v1.PurgeBucketResponse"> & {};
declare const PurgeBucketResponseSchema: GenMessage<PurgeBucketResponse>;
declare const file_goethe_v1_transfer: GenFile;
type ExportRequest = Message<"goethe.v1.ExportRequest"> & {
    after?: bigint | undefined;
    skipDamaged: boolean;
    since: string;
};
declare const ExportRequestSchema: GenMessage<ExportRequest>;
type ExportResponse = Message<"goethe.v1.ExportResponse"> & {
    chunk: Uint8Array;
    progress?: TransferProgress | undefined;
    logId: string;
    damage: Error[];
    point: string;
};
declare const ExportResponseSchema: GenMessage<ExportResponse>;
type TransferProgress = Message<"goethe.v1.TransferProgress"> & {
    events: bigint;
    bytes: bigint;
    lastId: bigint;
};
declare const TransferProgressSchema: GenMessage<TransferProgress>;
type ImportRequest = Message<"goethe.v1.ImportRequest"> & {
    chunk: Uint8Array;
};
declare const ImportRequestSchema: GenMessage<ImportRequest>;
type ImportResponse = Message<"goethe.v1.ImportResponse"> & {
    progress?: TransferProgress | undefined;
    logId: string;
    point: string;
    lackingTopics: string[];
};
declare const ImportResponseSchema: GenMessage<ImportResponse>;
declare function positionToMessage(position: Position$1): Position;
declare function positionFromMessage(message: Position | undefined): Position$1 | undefined;
declare function idOf(time: Date | bigint): bigint;
declare function selectorToMessage(selector: ReadTopics): Selector;
declare function readTopicsFromMessage(message: Selector | undefined): ReadTopics | undefined;
declare function selectorFromMessage(message: Selector | undefined): TopicSelector | undefined;
declare function nearestToMessage(nearest?: SeekOptions["nearest"]): Nearest;
declare function nearestFromMessage(message: Nearest): NonNullable<SeekOptions["nearest"]>;
declare function consistencyToMessage(consistency?: Consistency$1): Consistency;
declare function consistencyFromMessage(message: Consistency): Consistency$1;
declare function durabilityToMessage(durability: Durability$1): Durability;
declare function durabilityFromMessage(message: Durability): Durability$1;
declare function expectationToMessage(expect: Expectation$1): Expectation;
declare function expectationFromMessage(message: Expectation | undefined): Expectation$1 | undefined;
declare function receiptToMessage(receipt: Receipt$1): Receipt;
declare function receiptFromMessage(message: Receipt): Receipt$1;
declare function eventToMessage(event: LogEvent): Event$1;
declare function eventFromMessage(message: Event$1): LogEvent;
declare function cursorPositionToMessage(position: CursorPosition$1): CursorPosition;
declare function cursorPositionFromMessage(message: CursorPosition): CursorPosition$1;
declare function cursorToMessage(cursor: CursorDescription$1): CursorDescription;
declare function cursorFromMessage(message: CursorDescription): CursorDescription$1;
declare function retentionToMessage(retention: Retention$1 | null): Retention | undefined;
declare function retentionFromMessage(message: Retention | undefined): Retention$1 | null;
declare function topicToMessage(description: TopicDescription): DescribeTopicResponse;
declare function topicFromMessage(message: DescribeTopicResponse): TopicDescription;
declare function bucketToMessage({ start, count, bytes }: HistogramBucket$1): HistogramBucket;
declare function bucketFromMessage(message: HistogramBucket): HistogramBucket$1;
declare function trimToMessage({ count, throughSequence, heldBy }: TrimResult): TrimTopicResponse;
declare function trimFromMessage(message: TrimTopicResponse): TrimResult;
declare function replayFromMessage(response: ReplayDeadLettersResponse): ReplayResult;
declare function verifyToMessage(step: VerifyStep): VerifyResponse;
declare function verifyFromMessage({ step }: VerifyResponse): VerifyStep | undefined;
declare function progressToMessage(progress: TransferProgress$1): TransferProgress;
declare function progressFromMessage(message: TransferProgress): TransferProgress$1;
declare function queryToMessage(query: CheckedQuery | undefined): QueryItem[];
declare function queryFromMessage(items: readonly QueryItem[]): EventQueryItem[] | undefined;
declare function fileDescriptors(options?: {
    legacy?: boolean;
}): Uint8Array[];
declare function servedFiles({ legacy }?: {
    legacy?: boolean;
}): DescFile[];
declare const detailsTrailer = "grpc-status-details-bin";
declare function goetheError(error: unknown): GoetheError;
declare function errorToMessage({ code, message, details }: GoetheError): Error;
declare function errorFromMessage(message: Error): GoetheError;
declare function encodeErrorDetails(error: GoetheError): Uint8Array;
declare function decodeError(status: number, message: string, trailer?: Uint8Array): GoetheError;
declare const grpcStatus: {
    readonly cancelled: 1;
    readonly unknown: 2;
    readonly invalidArgument: 3;
    readonly deadlineExceeded: 4;
    readonly notFound: 5;
    readonly permissionDenied: 7;
    readonly resourceExhausted: 8;
    readonly failedPrecondition: 9;
    readonly aborted: 10;
    readonly outOfRange: 11;
    readonly unimplemented: 12;
    readonly internal: 13;
    readonly unavailable: 14;
    readonly dataLoss: 15;
    readonly unauthenticated: 16;
};
declare function isErrorCode(code: string): code is GoetheErrorCode;
declare function mayBeDone(code: GoetheErrorCode): boolean;
declare function grpcStatusOf(code: GoetheErrorCode): number;
declare function httpStatusOf(code: GoetheErrorCode): number;
declare function codeOfStatus(status: number): GoetheErrorCode;
declare const messageBytesHeader = "goethe-message-bytes-max";
declare const streamsHeader = "goethe-streams-max";
declare const endingReadsHeader = "goethe-ending-reads";
declare const heartbeatsHeader = "goethe-heartbeats";
type AppendOutcome = StreamedReceipt | GoetheError;
interface StreamedReceipt extends Receipt$1 {
    also?: readonly Receipt$1[] | undefined;
}
interface ReadMessage {
    ranges: BlockRange$1[];
    beganAfter: bigint | undefined;
    point?: string | undefined;
    nextBytes?: number | undefined;
}
interface ReadPage {
    readonly number: number;
    readonly read: ReadMessage;
    readonly more: boolean;
    readonly loaded?: LogEvent[] | undefined;
    readonly response?: Uint8Array | undefined;
    readonly error?: Error | undefined;
}
declare function explainRefusal(error: GoetheError, appends: readonly SentAppend[], who?: string): GoetheError;
declare function explainReadRefusal(error: GoetheError, topics: ReadTopics): GoetheError;
declare function unknownToServer(what: string, who?: string, cause?: GoetheError): GoetheError;
type ServerReflectionRequest = Message<"grpc.reflection.v1.ServerReflectionRequest"> & {
    host: string;
    messageRequest: {
        value: string;
        case: "fileByFilename";
    } | {
        value: string;
        case: "fileContainingSymbol";
    } | {
        value: ExtensionRequest;
        case: "fileContainingExtension";
    } | {
        value: string;
        case: "allExtensionNumbersOfType";
    } | {
        value: string;
        case: "listServices";
    } | {
        case: undefined;
        value?: undefined;
    };
};
type ExtensionRequest = Message<"grpc.reflection.v1.ExtensionRequest"> & {
    containingType: string;
    extensionNumber: number;
};
type ServerReflectionResponse = Message<"grpc.reflection.v1.ServerReflectionResponse"> & {
    validHost: string;
    originalRequest?: ServerReflectionRequest | undefined;
    messageResponse: {
        value: FileDescriptorResponse;
        case: "fileDescriptorResponse";
    } | {
        value: ExtensionNumberResponse;
        case: "allExtensionNumbersResponse";
    } | {
        value: ListServiceResponse;
        case: "listServicesResponse";
    } | {
        value: ErrorResponse;
        case: "errorResponse";
    } | {
        case: undefined;
        value?: undefined;
    };
};
type FileDescriptorResponse = Message<"grpc.reflection.v1.FileDescriptorResponse"> & {
    fileDescriptorProto: Uint8Array[];
};
type ExtensionNumberResponse = Message<"grpc.reflection.v1.ExtensionNumberResponse"> & {
    baseTypeName: string;
    extensionNumber: number[];
};
type ListServiceResponse = Message<"grpc.reflection.v1.ListServiceResponse"> & {
    service: ServiceResponse[];
};
type ServiceResponse = Message<"grpc.reflection.v1.ServiceResponse"> & {
    name: string;
};
type ErrorResponse = Message<"grpc.reflection.v1.ErrorResponse"> & {
    errorCode: number;
    errorMessage: string;
};
declare class Reflection {
    #private;
    constructor(files: readonly DescFile[]);
    answer(request: ServerReflectionRequest): ServerReflectionResponse;
}
declare const file_goethe_v1_history: GenFile;
type HistoryRequest = Message<"goethe.v1.HistoryRequest"> & {
    at?: bigint | undefined;
    includes: string;
    of?: Selector | undefined;
};
declare const HistoryRequestSchema: GenMessage<HistoryRequest>;
type HistoryResponse = Message<"goethe.v1.HistoryResponse"> & {
    point: string;
    includes?: boolean | undefined;
    removals: string;
};
declare const HistoryResponseSchema: GenMessage<HistoryResponse>;
declare const file_goethe_v1_projections: GenFile;
type ProjectionError = Message<"goethe.v1.ProjectionError"> & {
    message?: string | undefined;
    attempts: bigint;
    event?: FailedEvent | undefined;
    atMs: bigint;
};
declare const ProjectionErrorSchema: GenMessage<ProjectionError>;
type FailedEvent = Message<"goethe.v1.FailedEvent"> & {
    topic: string;
    id: bigint;
    sequence: bigint;
};
declare const FailedEventSchema: GenMessage<FailedEvent>;
type ProjectionReport = Message<"goethe.v1.ProjectionReport"> & {
    version: bigint;
    lastId?: bigint | undefined;
    state: ProjectionState;
    match: QueryItem[];
    error?: ProjectionError | undefined;
    instance?: ProjectionInstance | undefined;
};
declare const ProjectionReportSchema: GenMessage<ProjectionReport>;
type ProjectionInstance = Message<"goethe.v1.ProjectionInstance"> & {
    id: string;
    isRunning: boolean;
    isHeartbeat: boolean;
    state: ProjectionState;
};
declare const ProjectionInstanceSchema: GenMessage<ProjectionInstance>;
type ReportProjectionRequest = Message<"goethe.v1.ReportProjectionRequest"> & {
    topics?: Selector | undefined;
    name: string;
    report?: ProjectionReport | undefined;
};
declare const ReportProjectionRequestSchema: GenMessage<ReportProjectionRequest>;
type ReportProjectionResponse = Message<"goethe.v1.ReportProjectionResponse"> & {};
declare const ReportProjectionResponseSchema: GenMessage<ReportProjectionResponse>;
type ListProjectionsRequest = Message<"goethe.v1.ListProjectionsRequest"> & {};
declare const ListProjectionsRequestSchema: GenMessage<ListProjectionsRequest>;
type ListProjectionsResponse = Message<"goethe.v1.ListProjectionsResponse"> & {
    projections: ProjectionDescription[];
};
declare const ListProjectionsResponseSchema: GenMessage<ListProjectionsResponse>;
type ProjectionDescription = Message<"goethe.v1.ProjectionDescription"> & {
    topics?: Selector | undefined;
    name: string;
    version: bigint;
    lastId: bigint;
    state: ProjectionState;
    lag: bigint;
    isLagPartial: boolean;
    lagMs: bigint;
    updatedAtMs: bigint;
    lastError?: ProjectionError | undefined;
    isRunning?: boolean | undefined;
};
declare const ProjectionDescriptionSchema: GenMessage<ProjectionDescription>;
declare enum ProjectionState {
    UNSPECIFIED = 0,
    OK = 1,
    RETRYING = 2,
    FAILED = 3
}
declare const ProjectionStateSchema: GenEnum<ProjectionState>;
declare const file_goethe_v1_schedule: GenFile;
type ListScheduledRequest = Message<"goethe.v1.ListScheduledRequest"> & {
    topics?: Selector | undefined;
    key: string;
    after: string;
    limit: number;
    consistency: Consistency;
};
declare const ListScheduledRequestSchema: GenMessage<ListScheduledRequest>;
type ListScheduledResponse = Message<"goethe.v1.ListScheduledResponse"> & {
    events: WaitingEvent[];
};
declare const ListScheduledResponseSchema: GenMessage<ListScheduledResponse>;
type WaitingEvent = Message<"goethe.v1.WaitingEvent"> & {
    topic: string;
    key: string;
    atMs: bigint;
    position: string;
    event?: NewEvent | undefined;
    unless?: ConflictingEvents | undefined;
    recurrence?: Recurrence | undefined;
};
declare const WaitingEventSchema: GenMessage<WaitingEvent>;
type RunScheduledRequest = Message<"goethe.v1.RunScheduledRequest"> & {
    topic: string;
    position: string;
};
declare const RunScheduledRequestSchema: GenMessage<RunScheduledRequest>;
type RunScheduledResponse = Message<"goethe.v1.RunScheduledResponse"> & {
    found: boolean;
    appended: boolean;
};
declare const RunScheduledResponseSchema: GenMessage<RunScheduledResponse>;
declare const file_goethe_v1_event_log: GenFile;
declare const EventLog: GenService<{
    append: {
        methodKind: "unary";
        input: typeof AppendRequestSchema;
        output: typeof AppendResponseSchema;
    };
    appendStream: {
        methodKind: "bidi_streaming";
        input: typeof AppendStreamRequestSchema;
        output: typeof AppendStreamResponseSchema;
    };
    appendAll: {
        methodKind: "unary";
        input: typeof AppendAllRequestSchema;
        output: typeof AppendAllResponseSchema;
    };
    listScheduled: {
        methodKind: "unary";
        input: typeof ListScheduledRequestSchema;
        output: typeof ListScheduledResponseSchema;
    };
    runScheduled: {
        methodKind: "unary";
        input: typeof RunScheduledRequestSchema;
        output: typeof RunScheduledResponseSchema;
    };
    readEvents: {
        methodKind: "server_streaming";
        input: typeof ReadRequestSchema;
        output: typeof EventSchema$1;
    };
    read: {
        methodKind: "server_streaming";
        input: typeof ReadRequestSchema;
        output: typeof ReadResponseSchema;
    };
    readPages: {
        methodKind: "bidi_streaming";
        input: typeof ReadPagesRequestSchema;
        output: typeof ReadPagesResponseSchema;
    };
    seek: {
        methodKind: "unary";
        input: typeof SeekRequestSchema;
        output: typeof SeekResponseSchema;
    };
    consume: {
        methodKind: "bidi_streaming";
        input: typeof ConsumeRequestSchema;
        output: typeof ConsumeResponseSchema;
    };
    waitForIdle: {
        methodKind: "unary";
        input: typeof WaitForIdleRequestSchema;
        output: typeof WaitForIdleResponseSchema;
    };
    replayDeadLetters: {
        methodKind: "unary";
        input: typeof ReplayDeadLettersRequestSchema;
        output: typeof ReplayDeadLettersResponseSchema;
    };
    settleDeadLetter: {
        methodKind: "unary";
        input: typeof SettleDeadLetterRequestSchema;
        output: typeof SettleDeadLetterResponseSchema;
    };
    describeConsumer: {
        methodKind: "unary";
        input: typeof DescribeConsumerRequestSchema;
        output: typeof DescribeConsumerResponseSchema;
    };
    pauseConsumer: {
        methodKind: "unary";
        input: typeof PauseConsumerRequestSchema;
        output: typeof PauseConsumerResponseSchema;
    };
    resumeConsumer: {
        methodKind: "unary";
        input: typeof ResumeConsumerRequestSchema;
        output: typeof ResumeConsumerResponseSchema;
    };
    retryNow: {
        methodKind: "unary";
        input: typeof RetryNowRequestSchema;
        output: typeof RetryNowResponseSchema;
    };
    setHold: {
        methodKind: "unary";
        input: typeof SetHoldRequestSchema;
        output: typeof SetHoldResponseSchema;
    };
    openCursor: {
        methodKind: "unary";
        input: typeof OpenCursorRequestSchema;
        output: typeof OpenCursorResponseSchema;
    };
    getCursor: {
        methodKind: "unary";
        input: typeof GetCursorRequestSchema;
        output: typeof GetCursorResponseSchema;
    };
    commitCursor: {
        methodKind: "unary";
        input: typeof CommitCursorRequestSchema;
        output: typeof CommitCursorResponseSchema;
    };
    seekCursor: {
        methodKind: "unary";
        input: typeof SeekCursorRequestSchema;
        output: typeof SeekCursorResponseSchema;
    };
    deleteCursor: {
        methodKind: "unary";
        input: typeof DeleteCursorRequestSchema;
        output: typeof DeleteCursorResponseSchema;
    };
    listCursors: {
        methodKind: "unary";
        input: typeof ListCursorsRequestSchema;
        output: typeof ListCursorsResponseSchema;
    };
    listProjections: {
        methodKind: "unary";
        input: typeof ListProjectionsRequestSchema;
        output: typeof ListProjectionsResponseSchema;
    };
    reportProjection: {
        methodKind: "unary";
        input: typeof ReportProjectionRequestSchema;
        output: typeof ReportProjectionResponseSchema;
    };
    listTopics: {
        methodKind: "unary";
        input: typeof ListTopicsRequestSchema;
        output: typeof ListTopicsResponseSchema;
    };
    describeTopic: {
        methodKind: "unary";
        input: typeof DescribeTopicRequestSchema;
        output: typeof DescribeTopicResponseSchema;
    };
    histogram: {
        methodKind: "unary";
        input: typeof HistogramRequestSchema;
        output: typeof HistogramResponseSchema;
    };
    setRetention: {
        methodKind: "unary";
        input: typeof SetRetentionRequestSchema;
        output: typeof SetRetentionResponseSchema;
    };
    trimTopic: {
        methodKind: "unary";
        input: typeof TrimTopicRequestSchema;
        output: typeof TrimTopicResponseSchema;
    };
    redactEvents: {
        methodKind: "unary";
        input: typeof RedactEventsRequestSchema;
        output: typeof RedactEventsResponseSchema;
    };
    deleteTopic: {
        methodKind: "unary";
        input: typeof DeleteTopicRequestSchema;
        output: typeof DeleteTopicResponseSchema;
    };
    deleteTopicIf: {
        methodKind: "unary";
        input: typeof DeleteTopicIfRequestSchema;
        output: typeof DeleteTopicIfResponseSchema;
    };
    waitForErasure: {
        methodKind: "unary";
        input: typeof WaitForErasureRequestSchema;
        output: typeof WaitForErasureResponseSchema;
    };
    verify: {
        methodKind: "server_streaming";
        input: typeof VerifyRequestSchema;
        output: typeof VerifyResponseSchema;
    };
    export: {
        methodKind: "server_streaming";
        input: typeof ExportRequestSchema;
        output: typeof ExportResponseSchema;
    };
    import: {
        methodKind: "bidi_streaming";
        input: typeof ImportRequestSchema;
        output: typeof ImportResponseSchema;
    };
    history: {
        methodKind: "unary";
        input: typeof HistoryRequestSchema;
        output: typeof HistoryResponseSchema;
    };
    status: {
        methodKind: "unary";
        input: typeof StatusRequestSchema;
        output: typeof StatusResponseSchema;
    };
    purgeBucket: {
        methodKind: "unary";
        input: typeof PurgeBucketRequestSchema;
        output: typeof PurgeBucketResponseSchema;
    };
}>;
declare const file_io_typusomega_goethe_goethe: GenFile;
type Event = Message<"io.typusomega.goethe.Event"> & {
    id: string;
    topic?: Topic | undefined;
    payload: Uint8Array;
};
declare const EventSchema: GenMessage<Event>;
type Topic = Message<"io.typusomega.goethe.Topic"> & {
    id: string;
};
type Cursor = Message<"io.typusomega.goethe.Cursor"> & {
    topic?: Topic | undefined;
    consumer: string;
    currentEvent?: Event | undefined;
};
declare const CursorSchema: GenMessage<Cursor>;
declare const Goethe: GenService<{
    produce: {
        methodKind: "unary";
        input: typeof EventSchema;
        output: typeof EventSchema;
    };
    consume: {
        methodKind: "bidi_streaming";
        input: typeof CursorSchema;
        output: typeof CursorSchema;
    };
}>;
type messages_d_AddMemberRequest = AddMemberRequest;
declare const messages_d_AddMemberRequestSchema: typeof AddMemberRequestSchema;
type messages_d_AddMemberResponse = AddMemberResponse;
declare const messages_d_AddMemberResponseSchema: typeof AddMemberResponseSchema;
type messages_d_AppendAllRequest = AppendAllRequest;
declare const messages_d_AppendAllRequestSchema: typeof AppendAllRequestSchema;
type messages_d_AppendAllResponse = AppendAllResponse;
declare const messages_d_AppendAllResponseSchema: typeof AppendAllResponseSchema;
type messages_d_AppendRequest = AppendRequest;
declare const messages_d_AppendRequestSchema: typeof AppendRequestSchema;
type messages_d_AppendResponse = AppendResponse;
declare const messages_d_AppendResponseSchema: typeof AppendResponseSchema;
type messages_d_AppendResult = AppendResult;
declare const messages_d_AppendResultSchema: typeof AppendResultSchema;
type messages_d_AppendStreamRequest = AppendStreamRequest;
declare const messages_d_AppendStreamRequestSchema: typeof AppendStreamRequestSchema;
type messages_d_AppendStreamResponse = AppendStreamResponse;
declare const messages_d_AppendStreamResponseSchema: typeof AppendStreamResponseSchema;
type messages_d_BacklogEvent = BacklogEvent;
declare const messages_d_BacklogEventSchema: typeof BacklogEventSchema;
type messages_d_BlockAttributes = BlockAttributes;
declare const messages_d_BlockAttributesSchema: typeof BlockAttributesSchema;
type messages_d_BlockRange = BlockRange;
declare const messages_d_BlockRangeSchema: typeof BlockRangeSchema;
type messages_d_BucketStatus = BucketStatus;
declare const messages_d_BucketStatusSchema: typeof BucketStatusSchema;
type messages_d_BusyKeys = BusyKeys;
declare const messages_d_BusyKeysSchema: typeof BusyKeysSchema;
type messages_d_BusyValue = BusyValue;
declare const messages_d_BusyValueSchema: typeof BusyValueSchema;
declare const messages_d_Cluster: typeof Cluster;
declare const messages_d_ClusterMemberSchema: typeof ClusterMemberSchema;
type messages_d_CommitCursorRequest = CommitCursorRequest;
declare const messages_d_CommitCursorRequestSchema: typeof CommitCursorRequestSchema;
type messages_d_CommitCursorResponse = CommitCursorResponse;
declare const messages_d_CommitCursorResponseSchema: typeof CommitCursorResponseSchema;
type messages_d_ConflictingEvents = ConflictingEvents;
declare const messages_d_ConflictingEventsSchema: typeof ConflictingEventsSchema;
type messages_d_Consistency = Consistency;
declare const messages_d_Consistency: typeof Consistency;
declare const messages_d_ConsistencySchema: typeof ConsistencySchema;
type messages_d_ConsumeOpen = ConsumeOpen;
declare const messages_d_ConsumeOpenSchema: typeof ConsumeOpenSchema;
type messages_d_ConsumeRequest = ConsumeRequest;
declare const messages_d_ConsumeRequestSchema: typeof ConsumeRequestSchema;
type messages_d_ConsumeResponse = ConsumeResponse;
declare const messages_d_ConsumeResponseSchema: typeof ConsumeResponseSchema;
type messages_d_ConsumerBacklog = ConsumerBacklog;
declare const messages_d_ConsumerBacklogSchema: typeof ConsumerBacklogSchema;
type messages_d_Coordinator = Coordinator;
declare const messages_d_CoordinatorSchema: typeof CoordinatorSchema;
type messages_d_CursorDescription = CursorDescription;
declare const messages_d_CursorDescriptionSchema: typeof CursorDescriptionSchema;
declare const messages_d_CursorNameSchema: typeof CursorNameSchema;
type messages_d_CursorPosition = CursorPosition;
declare const messages_d_CursorPositionSchema: typeof CursorPositionSchema;
type messages_d_DelayedEvent = DelayedEvent;
declare const messages_d_DelayedEventSchema: typeof DelayedEventSchema;
type messages_d_DeleteCursorRequest = DeleteCursorRequest;
declare const messages_d_DeleteCursorRequestSchema: typeof DeleteCursorRequestSchema;
type messages_d_DeleteCursorResponse = DeleteCursorResponse;
declare const messages_d_DeleteCursorResponseSchema: typeof DeleteCursorResponseSchema;
type messages_d_DeleteTopicIfRequest = DeleteTopicIfRequest;
declare const messages_d_DeleteTopicIfRequestSchema: typeof DeleteTopicIfRequestSchema;
type messages_d_DeleteTopicIfResponse = DeleteTopicIfResponse;
declare const messages_d_DeleteTopicIfResponseSchema: typeof DeleteTopicIfResponseSchema;
type messages_d_DeleteTopicRequest = DeleteTopicRequest;
declare const messages_d_DeleteTopicRequestSchema: typeof DeleteTopicRequestSchema;
type messages_d_DeleteTopicResponse = DeleteTopicResponse;
declare const messages_d_DeleteTopicResponseSchema: typeof DeleteTopicResponseSchema;
type messages_d_Delivery = Delivery;
declare const messages_d_DeliverySchema: typeof DeliverySchema;
type messages_d_DescribeClusterRequest = DescribeClusterRequest;
declare const messages_d_DescribeClusterRequestSchema: typeof DescribeClusterRequestSchema;
type messages_d_DescribeClusterResponse = DescribeClusterResponse;
declare const messages_d_DescribeClusterResponseSchema: typeof DescribeClusterResponseSchema;
type messages_d_DescribeConsumerRequest = DescribeConsumerRequest;
declare const messages_d_DescribeConsumerRequestSchema: typeof DescribeConsumerRequestSchema;
type messages_d_DescribeConsumerResponse = DescribeConsumerResponse;
declare const messages_d_DescribeConsumerResponseSchema: typeof DescribeConsumerResponseSchema;
type messages_d_DescribeTopicRequest = DescribeTopicRequest;
declare const messages_d_DescribeTopicRequestSchema: typeof DescribeTopicRequestSchema;
type messages_d_DescribeTopicResponse = DescribeTopicResponse;
declare const messages_d_DescribeTopicResponseSchema: typeof DescribeTopicResponseSchema;
type messages_d_Durability = Durability;
declare const messages_d_Durability: typeof Durability;
declare const messages_d_DurabilitySchema: typeof DurabilitySchema;
type messages_d_Edge = Edge;
declare const messages_d_Edge: typeof Edge;
declare const messages_d_EdgeSchema: typeof EdgeSchema;
type messages_d_Error = Error;
declare const messages_d_ErrorSchema: typeof ErrorSchema;
type messages_d_EventBlock = EventBlock;
declare const messages_d_EventBlockSchema: typeof EventBlockSchema;
declare const messages_d_EventLog: typeof EventLog;
type messages_d_EventPlace = EventPlace;
declare const messages_d_EventPlaceSchema: typeof EventPlaceSchema;
type messages_d_Expectation = Expectation;
declare const messages_d_ExpectationSchema: typeof ExpectationSchema;
type messages_d_ExportRequest = ExportRequest;
declare const messages_d_ExportRequestSchema: typeof ExportRequestSchema;
type messages_d_ExportResponse = ExportResponse;
declare const messages_d_ExportResponseSchema: typeof ExportResponseSchema;
type messages_d_FailedEvent = FailedEvent;
declare const messages_d_FailedEventSchema: typeof FailedEventSchema;
type messages_d_GetCursorRequest = GetCursorRequest;
declare const messages_d_GetCursorRequestSchema: typeof GetCursorRequestSchema;
type messages_d_GetCursorResponse = GetCursorResponse;
declare const messages_d_GetCursorResponseSchema: typeof GetCursorResponseSchema;
type messages_d_HandOverRequest = HandOverRequest;
declare const messages_d_HandOverRequestSchema: typeof HandOverRequestSchema;
type messages_d_HandOverResponse = HandOverResponse;
declare const messages_d_HandOverResponseSchema: typeof HandOverResponseSchema;
type messages_d_HandledRange = HandledRange;
declare const messages_d_HandledRangeSchema: typeof HandledRangeSchema;
type messages_d_HistogramBucket = HistogramBucket;
declare const messages_d_HistogramBucketSchema: typeof HistogramBucketSchema;
type messages_d_HistogramRequest = HistogramRequest;
declare const messages_d_HistogramRequestSchema: typeof HistogramRequestSchema;
type messages_d_HistogramResponse = HistogramResponse;
declare const messages_d_HistogramResponseSchema: typeof HistogramResponseSchema;
type messages_d_HistoryRequest = HistoryRequest;
declare const messages_d_HistoryRequestSchema: typeof HistoryRequestSchema;
type messages_d_HistoryResponse = HistoryResponse;
declare const messages_d_HistoryResponseSchema: typeof HistoryResponseSchema;
type messages_d_Idempotency = Idempotency;
declare const messages_d_IdempotencySchema: typeof IdempotencySchema;
type messages_d_ImportRequest = ImportRequest;
declare const messages_d_ImportRequestSchema: typeof ImportRequestSchema;
type messages_d_ImportResponse = ImportResponse;
declare const messages_d_ImportResponseSchema: typeof ImportResponseSchema;
type messages_d_LimitDescription = LimitDescription;
declare const messages_d_LimitDescriptionSchema: typeof LimitDescriptionSchema;
type messages_d_LimitEachDescription = LimitEachDescription;
declare const messages_d_LimitEachDescriptionSchema: typeof LimitEachDescriptionSchema;
type messages_d_ListCursorsRequest = ListCursorsRequest;
declare const messages_d_ListCursorsRequestSchema: typeof ListCursorsRequestSchema;
type messages_d_ListCursorsResponse = ListCursorsResponse;
declare const messages_d_ListCursorsResponseSchema: typeof ListCursorsResponseSchema;
type messages_d_ListProjectionsRequest = ListProjectionsRequest;
declare const messages_d_ListProjectionsRequestSchema: typeof ListProjectionsRequestSchema;
type messages_d_ListProjectionsResponse = ListProjectionsResponse;
declare const messages_d_ListProjectionsResponseSchema: typeof ListProjectionsResponseSchema;
type messages_d_ListScheduledRequest = ListScheduledRequest;
declare const messages_d_ListScheduledRequestSchema: typeof ListScheduledRequestSchema;
type messages_d_ListScheduledResponse = ListScheduledResponse;
declare const messages_d_ListScheduledResponseSchema: typeof ListScheduledResponseSchema;
type messages_d_ListTopicsRequest = ListTopicsRequest;
declare const messages_d_ListTopicsRequestSchema: typeof ListTopicsRequestSchema;
type messages_d_ListTopicsResponse = ListTopicsResponse;
declare const messages_d_ListTopicsResponseSchema: typeof ListTopicsResponseSchema;
type messages_d_LoadedEvents = LoadedEvents;
declare const messages_d_LoadedEventsSchema: typeof LoadedEventsSchema;
type messages_d_Nack = Nack;
declare const messages_d_NackSchema: typeof NackSchema;
type messages_d_Nearest = Nearest;
declare const messages_d_Nearest: typeof Nearest;
declare const messages_d_NearestSchema: typeof NearestSchema;
type messages_d_NewEvent = NewEvent;
declare const messages_d_NewEventSchema: typeof NewEventSchema;
type messages_d_OpenCursorRequest = OpenCursorRequest;
declare const messages_d_OpenCursorRequestSchema: typeof OpenCursorRequestSchema;
type messages_d_OpenCursorResponse = OpenCursorResponse;
declare const messages_d_OpenCursorResponseSchema: typeof OpenCursorResponseSchema;
type messages_d_Page = Page;
type messages_d_PageRequest = PageRequest;
declare const messages_d_PageRequestSchema: typeof PageRequestSchema;
declare const messages_d_PageSchema: typeof PageSchema;
type messages_d_PauseConsumerRequest = PauseConsumerRequest;
declare const messages_d_PauseConsumerRequestSchema: typeof PauseConsumerRequestSchema;
type messages_d_PauseConsumerResponse = PauseConsumerResponse;
declare const messages_d_PauseConsumerResponseSchema: typeof PauseConsumerResponseSchema;
type messages_d_Position = Position;
declare const messages_d_PositionSchema: typeof PositionSchema;
type messages_d_PostgresStatus = PostgresStatus;
declare const messages_d_PostgresStatusSchema: typeof PostgresStatusSchema;
type messages_d_Producer = Producer;
declare const messages_d_ProducerSchema: typeof ProducerSchema;
type messages_d_ProjectionDescription = ProjectionDescription;
declare const messages_d_ProjectionDescriptionSchema: typeof ProjectionDescriptionSchema;
type messages_d_ProjectionError = ProjectionError;
declare const messages_d_ProjectionErrorSchema: typeof ProjectionErrorSchema;
type messages_d_ProjectionInstance = ProjectionInstance;
declare const messages_d_ProjectionInstanceSchema: typeof ProjectionInstanceSchema;
type messages_d_ProjectionReport = ProjectionReport;
declare const messages_d_ProjectionReportSchema: typeof ProjectionReportSchema;
type messages_d_ProjectionState = ProjectionState;
declare const messages_d_ProjectionState: typeof ProjectionState;
declare const messages_d_ProjectionStateSchema: typeof ProjectionStateSchema;
type messages_d_PurgeBucketRequest = PurgeBucketRequest;
declare const messages_d_PurgeBucketRequestSchema: typeof PurgeBucketRequestSchema;
type messages_d_PurgeBucketResponse = PurgeBucketResponse;
declare const messages_d_PurgeBucketResponseSchema: typeof PurgeBucketResponseSchema;
type messages_d_QueryItem = QueryItem;
declare const messages_d_QueryItemSchema: typeof QueryItemSchema;
type messages_d_ReadPagesRequest = ReadPagesRequest;
declare const messages_d_ReadPagesRequestSchema: typeof ReadPagesRequestSchema;
type messages_d_ReadPagesResponse = ReadPagesResponse;
declare const messages_d_ReadPagesResponseSchema: typeof ReadPagesResponseSchema;
type messages_d_ReadRequest = ReadRequest;
declare const messages_d_ReadRequestSchema: typeof ReadRequestSchema;
type messages_d_ReadResponse = ReadResponse;
declare const messages_d_ReadResponseSchema: typeof ReadResponseSchema;
type messages_d_Receipt = Receipt;
declare const messages_d_ReceiptSchema: typeof ReceiptSchema;
type messages_d_RecoverRequest = RecoverRequest;
declare const messages_d_RecoverRequestSchema: typeof RecoverRequestSchema;
type messages_d_RecoverResponse = RecoverResponse;
declare const messages_d_RecoverResponseSchema: typeof RecoverResponseSchema;
type messages_d_Recurrence = Recurrence;
declare const messages_d_RecurrenceSchema: typeof RecurrenceSchema;
type messages_d_RedactEventsRequest = RedactEventsRequest;
declare const messages_d_RedactEventsRequestSchema: typeof RedactEventsRequestSchema;
type messages_d_RedactEventsResponse = RedactEventsResponse;
declare const messages_d_RedactEventsResponseSchema: typeof RedactEventsResponseSchema;
type messages_d_RedactSettings = RedactSettings;
declare const messages_d_RedactSettingsSchema: typeof RedactSettingsSchema;
type messages_d_RemoveMemberRequest = RemoveMemberRequest;
declare const messages_d_RemoveMemberRequestSchema: typeof RemoveMemberRequestSchema;
type messages_d_RemoveMemberResponse = RemoveMemberResponse;
declare const messages_d_RemoveMemberResponseSchema: typeof RemoveMemberResponseSchema;
type messages_d_ReplayDeadLettersRequest = ReplayDeadLettersRequest;
declare const messages_d_ReplayDeadLettersRequestSchema: typeof ReplayDeadLettersRequestSchema;
type messages_d_ReplayDeadLettersResponse = ReplayDeadLettersResponse;
declare const messages_d_ReplayDeadLettersResponseSchema: typeof ReplayDeadLettersResponseSchema;
type messages_d_ReportProjectionRequest = ReportProjectionRequest;
declare const messages_d_ReportProjectionRequestSchema: typeof ReportProjectionRequestSchema;
type messages_d_ReportProjectionResponse = ReportProjectionResponse;
declare const messages_d_ReportProjectionResponseSchema: typeof ReportProjectionResponseSchema;
type messages_d_ResumeConsumerRequest = ResumeConsumerRequest;
declare const messages_d_ResumeConsumerRequestSchema: typeof ResumeConsumerRequestSchema;
type messages_d_ResumeConsumerResponse = ResumeConsumerResponse;
declare const messages_d_ResumeConsumerResponseSchema: typeof ResumeConsumerResponseSchema;
type messages_d_Retention = Retention;
declare const messages_d_RetentionSchema: typeof RetentionSchema;
type messages_d_RetryNowRequest = RetryNowRequest;
declare const messages_d_RetryNowRequestSchema: typeof RetryNowRequestSchema;
type messages_d_RetryNowResponse = RetryNowResponse;
declare const messages_d_RetryNowResponseSchema: typeof RetryNowResponseSchema;
type messages_d_RunScheduledRequest = RunScheduledRequest;
declare const messages_d_RunScheduledRequestSchema: typeof RunScheduledRequestSchema;
type messages_d_RunScheduledResponse = RunScheduledResponse;
declare const messages_d_RunScheduledResponseSchema: typeof RunScheduledResponseSchema;
type messages_d_RunningEvent = RunningEvent;
declare const messages_d_RunningEventSchema: typeof RunningEventSchema;
type messages_d_ScheduleEntry = ScheduleEntry;
declare const messages_d_ScheduleEntrySchema: typeof ScheduleEntrySchema;
type messages_d_SeekCursorRequest = SeekCursorRequest;
declare const messages_d_SeekCursorRequestSchema: typeof SeekCursorRequestSchema;
type messages_d_SeekCursorResponse = SeekCursorResponse;
declare const messages_d_SeekCursorResponseSchema: typeof SeekCursorResponseSchema;
type messages_d_SeekRequest = SeekRequest;
declare const messages_d_SeekRequestSchema: typeof SeekRequestSchema;
type messages_d_SeekResponse = SeekResponse;
declare const messages_d_SeekResponseSchema: typeof SeekResponseSchema;
type messages_d_Selector = Selector;
declare const messages_d_SelectorSchema: typeof SelectorSchema;
type messages_d_SetHoldRequest = SetHoldRequest;
declare const messages_d_SetHoldRequestSchema: typeof SetHoldRequestSchema;
type messages_d_SetHoldResponse = SetHoldResponse;
declare const messages_d_SetHoldResponseSchema: typeof SetHoldResponseSchema;
type messages_d_SetMinInSyncRequest = SetMinInSyncRequest;
declare const messages_d_SetMinInSyncRequestSchema: typeof SetMinInSyncRequestSchema;
type messages_d_SetMinInSyncResponse = SetMinInSyncResponse;
declare const messages_d_SetMinInSyncResponseSchema: typeof SetMinInSyncResponseSchema;
type messages_d_SetRetentionRequest = SetRetentionRequest;
declare const messages_d_SetRetentionRequestSchema: typeof SetRetentionRequestSchema;
type messages_d_SetRetentionResponse = SetRetentionResponse;
declare const messages_d_SetRetentionResponseSchema: typeof SetRetentionResponseSchema;
type messages_d_SettleDeadLetterRequest = SettleDeadLetterRequest;
declare const messages_d_SettleDeadLetterRequestSchema: typeof SettleDeadLetterRequestSchema;
type messages_d_SettleDeadLetterResponse = SettleDeadLetterResponse;
declare const messages_d_SettleDeadLetterResponseSchema: typeof SettleDeadLetterResponseSchema;
declare const messages_d_SettlementSchema: typeof SettlementSchema;
type messages_d_ShortCall = ShortCall;
declare const messages_d_ShortCallSchema: typeof ShortCallSchema;
type messages_d_StatusRequest = StatusRequest;
declare const messages_d_StatusRequestSchema: typeof StatusRequestSchema;
type messages_d_StatusResponse = StatusResponse;
declare const messages_d_StatusResponseSchema: typeof StatusResponseSchema;
type messages_d_TopicList = TopicList;
declare const messages_d_TopicListSchema: typeof TopicListSchema;
type messages_d_TransferProgress = TransferProgress;
declare const messages_d_TransferProgressSchema: typeof TransferProgressSchema;
type messages_d_TrimTopicRequest = TrimTopicRequest;
declare const messages_d_TrimTopicRequestSchema: typeof TrimTopicRequestSchema;
type messages_d_TrimTopicResponse = TrimTopicResponse;
declare const messages_d_TrimTopicResponseSchema: typeof TrimTopicResponseSchema;
type messages_d_UnscheduleEntry = UnscheduleEntry;
declare const messages_d_UnscheduleEntrySchema: typeof UnscheduleEntrySchema;
type messages_d_VerifyProblem = VerifyProblem;
declare const messages_d_VerifyProblemSchema: typeof VerifyProblemSchema;
type messages_d_VerifyProgress = VerifyProgress;
declare const messages_d_VerifyProgressSchema: typeof VerifyProgressSchema;
type messages_d_VerifyRequest = VerifyRequest;
declare const messages_d_VerifyRequestSchema: typeof VerifyRequestSchema;
type messages_d_VerifyResponse = VerifyResponse;
declare const messages_d_VerifyResponseSchema: typeof VerifyResponseSchema;
type messages_d_WaitForErasureRequest = WaitForErasureRequest;
declare const messages_d_WaitForErasureRequestSchema: typeof WaitForErasureRequestSchema;
type messages_d_WaitForErasureResponse = WaitForErasureResponse;
declare const messages_d_WaitForErasureResponseSchema: typeof WaitForErasureResponseSchema;
type messages_d_WaitForIdleRequest = WaitForIdleRequest;
declare const messages_d_WaitForIdleRequestSchema: typeof WaitForIdleRequestSchema;
type messages_d_WaitForIdleResponse = WaitForIdleResponse;
declare const messages_d_WaitForIdleResponseSchema: typeof WaitForIdleResponseSchema;
type messages_d_WaitingEvent = WaitingEvent;
declare const messages_d_WaitingEventSchema: typeof WaitingEventSchema;
type messages_d_WorkerLimit = WorkerLimit;
type messages_d_WorkerLimitEach = WorkerLimitEach;
declare const messages_d_WorkerLimitEachSchema: typeof WorkerLimitEachSchema;
declare const messages_d_WorkerLimitSchema: typeof WorkerLimitSchema;
declare const messages_d_file_goethe_v1_administration: typeof file_goethe_v1_administration;
declare const messages_d_file_goethe_v1_append: typeof file_goethe_v1_append;
declare const messages_d_file_goethe_v1_cluster: typeof file_goethe_v1_cluster;
declare const messages_d_file_goethe_v1_consume: typeof file_goethe_v1_consume;
declare const messages_d_file_goethe_v1_cursors: typeof file_goethe_v1_cursors;
declare const messages_d_file_goethe_v1_error: typeof file_goethe_v1_error;
declare const messages_d_file_goethe_v1_event_log: typeof file_goethe_v1_event_log;
declare const messages_d_file_goethe_v1_history: typeof file_goethe_v1_history;
declare const messages_d_file_goethe_v1_projections: typeof file_goethe_v1_projections;
declare const messages_d_file_goethe_v1_read: typeof file_goethe_v1_read;
declare const messages_d_file_goethe_v1_schedule: typeof file_goethe_v1_schedule;
declare const messages_d_file_goethe_v1_transfer: typeof file_goethe_v1_transfer;
declare namespace messages_d {
    export { messages_d_AddMemberRequestSchema as AddMemberRequestSchema, messages_d_AddMemberResponseSchema as AddMemberResponseSchema, messages_d_AppendAllRequestSchema as AppendAllRequestSchema, messages_d_AppendAllResponseSchema as AppendAllResponseSchema, messages_d_AppendRequestSchema as AppendRequestSchema, messages_d_AppendResponseSchema as AppendResponseSchema, messages_d_AppendResultSchema as AppendResultSchema, messages_d_AppendStreamRequestSchema as AppendStreamRequestSchema, messages_d_AppendStreamResponseSchema as AppendStreamResponseSchema, messages_d_BacklogEventSchema as BacklogEventSchema, messages_d_BlockAttributesSchema as BlockAttributesSchema, messages_d_BlockRangeSchema as BlockRangeSchema, messages_d_BucketStatusSchema as BucketStatusSchema, messages_d_BusyKeysSchema as BusyKeysSchema, messages_d_BusyValueSchema as BusyValueSchema, messages_d_Cluster as Cluster, messages_d_ClusterMemberSchema as ClusterMemberSchema, messages_d_CommitCursorRequestSchema as CommitCursorRequestSchema, messages_d_CommitCursorResponseSchema as CommitCursorResponseSchema, messages_d_ConflictingEventsSchema as ConflictingEventsSchema, messages_d_Consistency as Consistency, messages_d_ConsistencySchema as ConsistencySchema, messages_d_ConsumeOpenSchema as ConsumeOpenSchema, messages_d_ConsumeRequestSchema as ConsumeRequestSchema, messages_d_ConsumeResponseSchema as ConsumeResponseSchema, messages_d_ConsumerBacklogSchema as ConsumerBacklogSchema, messages_d_CoordinatorSchema as CoordinatorSchema, messages_d_CursorDescriptionSchema as CursorDescriptionSchema, messages_d_CursorNameSchema as CursorNameSchema, messages_d_CursorPositionSchema as CursorPositionSchema, messages_d_DelayedEventSchema as DelayedEventSchema, messages_d_DeleteCursorRequestSchema as DeleteCursorRequestSchema, messages_d_DeleteCursorResponseSchema as DeleteCursorResponseSchema, messages_d_DeleteTopicIfRequestSchema as DeleteTopicIfRequestSchema, messages_d_DeleteTopicIfResponseSchema as DeleteTopicIfResponseSchema, messages_d_DeleteTopicRequestSchema as DeleteTopicRequestSchema, messages_d_DeleteTopicResponseSchema as DeleteTopicResponseSchema, messages_d_DeliverySchema as DeliverySchema, messages_d_DescribeClusterRequestSchema as DescribeClusterRequestSchema, messages_d_DescribeClusterResponseSchema as DescribeClusterResponseSchema, messages_d_DescribeConsumerRequestSchema as DescribeConsumerRequestSchema, messages_d_DescribeConsumerResponseSchema as DescribeConsumerResponseSchema, messages_d_DescribeTopicRequestSchema as DescribeTopicRequestSchema, messages_d_DescribeTopicResponseSchema as DescribeTopicResponseSchema, messages_d_Durability as Durability, messages_d_DurabilitySchema as DurabilitySchema, messages_d_Edge as Edge, messages_d_EdgeSchema as EdgeSchema, messages_d_ErrorSchema as ErrorSchema, messages_d_EventBlockSchema as EventBlockSchema, messages_d_EventLog as EventLog, messages_d_EventPlaceSchema as EventPlaceSchema, EventSchema$1 as EventSchema, messages_d_ExpectationSchema as ExpectationSchema, messages_d_ExportRequestSchema as ExportRequestSchema, messages_d_ExportResponseSchema as ExportResponseSchema, messages_d_FailedEventSchema as FailedEventSchema, messages_d_GetCursorRequestSchema as GetCursorRequestSchema, messages_d_GetCursorResponseSchema as GetCursorResponseSchema, messages_d_HandOverRequestSchema as HandOverRequestSchema, messages_d_HandOverResponseSchema as HandOverResponseSchema, messages_d_HandledRangeSchema as HandledRangeSchema, messages_d_HistogramBucketSchema as HistogramBucketSchema, messages_d_HistogramRequestSchema as HistogramRequestSchema, messages_d_HistogramResponseSchema as HistogramResponseSchema, messages_d_HistoryRequestSchema as HistoryRequestSchema, messages_d_HistoryResponseSchema as HistoryResponseSchema, messages_d_IdempotencySchema as IdempotencySchema, messages_d_ImportRequestSchema as ImportRequestSchema, messages_d_ImportResponseSchema as ImportResponseSchema, CursorSchema as LegacyCursorSchema, EventSchema as LegacyEventSchema, Goethe as LegacyService, messages_d_LimitDescriptionSchema as LimitDescriptionSchema, messages_d_LimitEachDescriptionSchema as LimitEachDescriptionSchema, messages_d_ListCursorsRequestSchema as ListCursorsRequestSchema, messages_d_ListCursorsResponseSchema as ListCursorsResponseSchema, messages_d_ListProjectionsRequestSchema as ListProjectionsRequestSchema, messages_d_ListProjectionsResponseSchema as ListProjectionsResponseSchema, messages_d_ListScheduledRequestSchema as ListScheduledRequestSchema, messages_d_ListScheduledResponseSchema as ListScheduledResponseSchema, messages_d_ListTopicsRequestSchema as ListTopicsRequestSchema, messages_d_ListTopicsResponseSchema as ListTopicsResponseSchema, messages_d_LoadedEventsSchema as LoadedEventsSchema, messages_d_NackSchema as NackSchema, messages_d_Nearest as Nearest, messages_d_NearestSchema as NearestSchema, messages_d_NewEventSchema as NewEventSchema, messages_d_OpenCursorRequestSchema as OpenCursorRequestSchema, messages_d_OpenCursorResponseSchema as OpenCursorResponseSchema, messages_d_PageRequestSchema as PageRequestSchema, messages_d_PageSchema as PageSchema, messages_d_PauseConsumerRequestSchema as PauseConsumerRequestSchema, messages_d_PauseConsumerResponseSchema as PauseConsumerResponseSchema, messages_d_PositionSchema as PositionSchema, messages_d_PostgresStatusSchema as PostgresStatusSchema, messages_d_ProducerSchema as ProducerSchema, messages_d_ProjectionDescriptionSchema as ProjectionDescriptionSchema, messages_d_ProjectionErrorSchema as ProjectionErrorSchema, messages_d_ProjectionInstanceSchema as ProjectionInstanceSchema, messages_d_ProjectionReportSchema as ProjectionReportSchema, messages_d_ProjectionState as ProjectionState, messages_d_ProjectionStateSchema as ProjectionStateSchema, messages_d_PurgeBucketRequestSchema as PurgeBucketRequestSchema, messages_d_PurgeBucketResponseSchema as PurgeBucketResponseSchema, messages_d_QueryItemSchema as QueryItemSchema, messages_d_ReadPagesRequestSchema as ReadPagesRequestSchema, messages_d_ReadPagesResponseSchema as ReadPagesResponseSchema, messages_d_ReadRequestSchema as ReadRequestSchema, messages_d_ReadResponseSchema as ReadResponseSchema, messages_d_ReceiptSchema as ReceiptSchema, messages_d_RecoverRequestSchema as RecoverRequestSchema, messages_d_RecoverResponseSchema as RecoverResponseSchema, messages_d_RecurrenceSchema as RecurrenceSchema, messages_d_RedactEventsRequestSchema as RedactEventsRequestSchema, messages_d_RedactEventsResponseSchema as RedactEventsResponseSchema, messages_d_RedactSettingsSchema as RedactSettingsSchema, messages_d_RemoveMemberRequestSchema as RemoveMemberRequestSchema, messages_d_RemoveMemberResponseSchema as RemoveMemberResponseSchema, messages_d_ReplayDeadLettersRequestSchema as ReplayDeadLettersRequestSchema, messages_d_ReplayDeadLettersResponseSchema as ReplayDeadLettersResponseSchema, messages_d_ReportProjectionRequestSchema as ReportProjectionRequestSchema, messages_d_ReportProjectionResponseSchema as ReportProjectionResponseSchema, messages_d_ResumeConsumerRequestSchema as ResumeConsumerRequestSchema, messages_d_ResumeConsumerResponseSchema as ResumeConsumerResponseSchema, messages_d_RetentionSchema as RetentionSchema, messages_d_RetryNowRequestSchema as RetryNowRequestSchema, messages_d_RetryNowResponseSchema as RetryNowResponseSchema, messages_d_RunScheduledRequestSchema as RunScheduledRequestSchema, messages_d_RunScheduledResponseSchema as RunScheduledResponseSchema, messages_d_RunningEventSchema as RunningEventSchema, messages_d_ScheduleEntrySchema as ScheduleEntrySchema, messages_d_SeekCursorRequestSchema as SeekCursorRequestSchema, messages_d_SeekCursorResponseSchema as SeekCursorResponseSchema, messages_d_SeekRequestSchema as SeekRequestSchema, messages_d_SeekResponseSchema as SeekResponseSchema, messages_d_SelectorSchema as SelectorSchema, messages_d_SetHoldRequestSchema as SetHoldRequestSchema, messages_d_SetHoldResponseSchema as SetHoldResponseSchema, messages_d_SetMinInSyncRequestSchema as SetMinInSyncRequestSchema, messages_d_SetMinInSyncResponseSchema as SetMinInSyncResponseSchema, messages_d_SetRetentionRequestSchema as SetRetentionRequestSchema, messages_d_SetRetentionResponseSchema as SetRetentionResponseSchema, messages_d_SettleDeadLetterRequestSchema as SettleDeadLetterRequestSchema, messages_d_SettleDeadLetterResponseSchema as SettleDeadLetterResponseSchema, messages_d_SettlementSchema as SettlementSchema, messages_d_ShortCallSchema as ShortCallSchema, messages_d_StatusRequestSchema as StatusRequestSchema, messages_d_StatusResponseSchema as StatusResponseSchema, messages_d_TopicListSchema as TopicListSchema, messages_d_TransferProgressSchema as TransferProgressSchema, messages_d_TrimTopicRequestSchema as TrimTopicRequestSchema, messages_d_TrimTopicResponseSchema as TrimTopicResponseSchema, messages_d_UnscheduleEntrySchema as UnscheduleEntrySchema, messages_d_VerifyProblemSchema as VerifyProblemSchema, messages_d_VerifyProgressSchema as VerifyProgressSchema, messages_d_VerifyRequestSchema as VerifyRequestSchema, messages_d_VerifyResponseSchema as VerifyResponseSchema, messages_d_WaitForErasureRequestSchema as WaitForErasureRequestSchema, messages_d_WaitForErasureResponseSchema as WaitForErasureResponseSchema, messages_d_WaitForIdleRequestSchema as WaitForIdleRequestSchema, messages_d_WaitForIdleResponseSchema as WaitForIdleResponseSchema, messages_d_WaitingEventSchema as WaitingEventSchema, messages_d_WorkerLimitEachSchema as WorkerLimitEachSchema, messages_d_WorkerLimitSchema as WorkerLimitSchema, messages_d_file_goethe_v1_administration as file_goethe_v1_administration, messages_d_file_goethe_v1_append as file_goethe_v1_append, messages_d_file_goethe_v1_cluster as file_goethe_v1_cluster, messages_d_file_goethe_v1_consume as file_goethe_v1_consume, messages_d_file_goethe_v1_cursors as file_goethe_v1_cursors, messages_d_file_goethe_v1_error as file_goethe_v1_error, messages_d_file_goethe_v1_event_log as file_goethe_v1_event_log, messages_d_file_goethe_v1_history as file_goethe_v1_history, messages_d_file_goethe_v1_projections as file_goethe_v1_projections, messages_d_file_goethe_v1_read as file_goethe_v1_read, messages_d_file_goethe_v1_schedule as file_goethe_v1_schedule, messages_d_file_goethe_v1_transfer as file_goethe_v1_transfer, file_io_typusomega_goethe_goethe as legacyFile };
    export type { messages_d_AddMemberRequest as AddMemberRequest, messages_d_AddMemberResponse as AddMemberResponse, messages_d_AppendAllRequest as AppendAllRequest, messages_d_AppendAllResponse as AppendAllResponse, messages_d_AppendRequest as AppendRequest, messages_d_AppendResponse as AppendResponse, messages_d_AppendResult as AppendResult, messages_d_AppendStreamRequest as AppendStreamRequest, messages_d_AppendStreamResponse as AppendStreamResponse, messages_d_BacklogEvent as BacklogEvent, messages_d_BlockAttributes as BlockAttributes, messages_d_BlockRange as BlockRange, messages_d_BucketStatus as BucketStatus, messages_d_BusyKeys as BusyKeys, messages_d_BusyValue as BusyValue, ClusterMember$1 as ClusterMember, messages_d_CommitCursorRequest as CommitCursorRequest, messages_d_CommitCursorResponse as CommitCursorResponse, messages_d_ConflictingEvents as ConflictingEvents, messages_d_ConsumeOpen as ConsumeOpen, messages_d_ConsumeRequest as ConsumeRequest, messages_d_ConsumeResponse as ConsumeResponse, messages_d_ConsumerBacklog as ConsumerBacklog, messages_d_Coordinator as Coordinator, messages_d_CursorDescription as CursorDescription, CursorName$1 as CursorName, messages_d_CursorPosition as CursorPosition, messages_d_DelayedEvent as DelayedEvent, messages_d_DeleteCursorRequest as DeleteCursorRequest, messages_d_DeleteCursorResponse as DeleteCursorResponse, messages_d_DeleteTopicIfRequest as DeleteTopicIfRequest, messages_d_DeleteTopicIfResponse as DeleteTopicIfResponse, messages_d_DeleteTopicRequest as DeleteTopicRequest, messages_d_DeleteTopicResponse as DeleteTopicResponse, messages_d_Delivery as Delivery, messages_d_DescribeClusterRequest as DescribeClusterRequest, messages_d_DescribeClusterResponse as DescribeClusterResponse, messages_d_DescribeConsumerRequest as DescribeConsumerRequest, messages_d_DescribeConsumerResponse as DescribeConsumerResponse, messages_d_DescribeTopicRequest as DescribeTopicRequest, messages_d_DescribeTopicResponse as DescribeTopicResponse, messages_d_Error as Error, Event$1 as Event, messages_d_EventBlock as EventBlock, messages_d_EventPlace as EventPlace, messages_d_Expectation as Expectation, messages_d_ExportRequest as ExportRequest, messages_d_ExportResponse as ExportResponse, messages_d_FailedEvent as FailedEvent, messages_d_GetCursorRequest as GetCursorRequest, messages_d_GetCursorResponse as GetCursorResponse, messages_d_HandOverRequest as HandOverRequest, messages_d_HandOverResponse as HandOverResponse, messages_d_HandledRange as HandledRange, messages_d_HistogramBucket as HistogramBucket, messages_d_HistogramRequest as HistogramRequest, messages_d_HistogramResponse as HistogramResponse, messages_d_HistoryRequest as HistoryRequest, messages_d_HistoryResponse as HistoryResponse, messages_d_Idempotency as Idempotency, messages_d_ImportRequest as ImportRequest, messages_d_ImportResponse as ImportResponse, Cursor as LegacyCursor, Event as LegacyEvent, messages_d_LimitDescription as LimitDescription, messages_d_LimitEachDescription as LimitEachDescription, messages_d_ListCursorsRequest as ListCursorsRequest, messages_d_ListCursorsResponse as ListCursorsResponse, messages_d_ListProjectionsRequest as ListProjectionsRequest, messages_d_ListProjectionsResponse as ListProjectionsResponse, messages_d_ListScheduledRequest as ListScheduledRequest, messages_d_ListScheduledResponse as ListScheduledResponse, messages_d_ListTopicsRequest as ListTopicsRequest, messages_d_ListTopicsResponse as ListTopicsResponse, messages_d_LoadedEvents as LoadedEvents, messages_d_Nack as Nack, messages_d_NewEvent as NewEvent, messages_d_OpenCursorRequest as OpenCursorRequest, messages_d_OpenCursorResponse as OpenCursorResponse, messages_d_Page as Page, messages_d_PageRequest as PageRequest, messages_d_PauseConsumerRequest as PauseConsumerRequest, messages_d_PauseConsumerResponse as PauseConsumerResponse, messages_d_Position as Position, messages_d_PostgresStatus as PostgresStatus, messages_d_Producer as Producer, messages_d_ProjectionDescription as ProjectionDescription, messages_d_ProjectionError as ProjectionError, messages_d_ProjectionInstance as ProjectionInstance, messages_d_ProjectionReport as ProjectionReport, messages_d_PurgeBucketRequest as PurgeBucketRequest, messages_d_PurgeBucketResponse as PurgeBucketResponse, messages_d_QueryItem as QueryItem, messages_d_ReadPagesRequest as ReadPagesRequest, messages_d_ReadPagesResponse as ReadPagesResponse, messages_d_ReadRequest as ReadRequest, messages_d_ReadResponse as ReadResponse, messages_d_Receipt as Receipt, messages_d_RecoverRequest as RecoverRequest, messages_d_RecoverResponse as RecoverResponse, messages_d_Recurrence as Recurrence, messages_d_RedactEventsRequest as RedactEventsRequest, messages_d_RedactEventsResponse as RedactEventsResponse, messages_d_RedactSettings as RedactSettings, messages_d_RemoveMemberRequest as RemoveMemberRequest, messages_d_RemoveMemberResponse as RemoveMemberResponse, messages_d_ReplayDeadLettersRequest as ReplayDeadLettersRequest, messages_d_ReplayDeadLettersResponse as ReplayDeadLettersResponse, messages_d_ReportProjectionRequest as ReportProjectionRequest, messages_d_ReportProjectionResponse as ReportProjectionResponse, messages_d_ResumeConsumerRequest as ResumeConsumerRequest, messages_d_ResumeConsumerResponse as ResumeConsumerResponse, messages_d_Retention as Retention, messages_d_RetryNowRequest as RetryNowRequest, messages_d_RetryNowResponse as RetryNowResponse, messages_d_RunScheduledRequest as RunScheduledRequest, messages_d_RunScheduledResponse as RunScheduledResponse, messages_d_RunningEvent as RunningEvent, messages_d_ScheduleEntry as ScheduleEntry, messages_d_SeekCursorRequest as SeekCursorRequest, messages_d_SeekCursorResponse as SeekCursorResponse, messages_d_SeekRequest as SeekRequest, messages_d_SeekResponse as SeekResponse, messages_d_Selector as Selector, messages_d_SetHoldRequest as SetHoldRequest, messages_d_SetHoldResponse as SetHoldResponse, messages_d_SetMinInSyncRequest as SetMinInSyncRequest, messages_d_SetMinInSyncResponse as SetMinInSyncResponse, messages_d_SetRetentionRequest as SetRetentionRequest, messages_d_SetRetentionResponse as SetRetentionResponse, messages_d_SettleDeadLetterRequest as SettleDeadLetterRequest, messages_d_SettleDeadLetterResponse as SettleDeadLetterResponse, Settlement$1 as Settlement, messages_d_ShortCall as ShortCall, messages_d_StatusRequest as StatusRequest, messages_d_StatusResponse as StatusResponse, messages_d_TopicList as TopicList, messages_d_TransferProgress as TransferProgress, messages_d_TrimTopicRequest as TrimTopicRequest, messages_d_TrimTopicResponse as TrimTopicResponse, messages_d_UnscheduleEntry as UnscheduleEntry, messages_d_VerifyProblem as VerifyProblem, messages_d_VerifyProgress as VerifyProgress, messages_d_VerifyRequest as VerifyRequest, messages_d_VerifyResponse as VerifyResponse, messages_d_WaitForErasureRequest as WaitForErasureRequest, messages_d_WaitForErasureResponse as WaitForErasureResponse, messages_d_WaitForIdleRequest as WaitForIdleRequest, messages_d_WaitForIdleResponse as WaitForIdleResponse, messages_d_WaitingEvent as WaitingEvent, messages_d_WorkerLimit as WorkerLimit, messages_d_WorkerLimitEach as WorkerLimitEach };
}
declare function encodeEvent(event: Event$1): Uint8Array;
interface Codec<T> {
    encode(value: T): Uint8Array;
    decode(bytes: Uint8Array): T;
}
interface Method<Request, Response> {
    path: string;
    requestStream: boolean;
    responseStream: boolean;
    request: Codec<Request>;
    response: Codec<Response>;
    costOf?: (bytes: Uint8Array, costMax: number) => number;
}
declare function messageCodec<Desc extends DescMessage>(desc: Desc): Codec<MessageShape<Desc>>;
interface DescribedMethod {
    name: string;
    parent: {
        typeName: string;
    };
    methodKind: string;
    input: DescMessage;
    output: DescMessage;
}
type MethodOf<Desc extends DescribedMethod> = Method<MessageShape<Desc["input"]>, MessageShape<Desc["output"]>>;
type MethodsOf<Descs extends Record<string, DescribedMethod>> = {
    readonly [Name in keyof Descs]: MethodOf<Descs[Name]>;
};
declare const eventLogMethods: {
    readonly appendAll: MethodOf<{
        methodKind: "unary";
        input: typeof AppendAllRequestSchema;
        output: typeof AppendAllResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly listScheduled: MethodOf<{
        methodKind: "unary";
        input: typeof ListScheduledRequestSchema;
        output: typeof ListScheduledResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly runScheduled: MethodOf<{
        methodKind: "unary";
        input: typeof RunScheduledRequestSchema;
        output: typeof RunScheduledResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly seek: MethodOf<{
        methodKind: "unary";
        input: typeof SeekRequestSchema;
        output: typeof SeekResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly waitForIdle: MethodOf<{
        methodKind: "unary";
        input: typeof WaitForIdleRequestSchema;
        output: typeof WaitForIdleResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly replayDeadLetters: MethodOf<{
        methodKind: "unary";
        input: typeof ReplayDeadLettersRequestSchema;
        output: typeof ReplayDeadLettersResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly settleDeadLetter: MethodOf<{
        methodKind: "unary";
        input: typeof SettleDeadLetterRequestSchema;
        output: typeof SettleDeadLetterResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly describeConsumer: MethodOf<{
        methodKind: "unary";
        input: typeof DescribeConsumerRequestSchema;
        output: typeof DescribeConsumerResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly pauseConsumer: MethodOf<{
        methodKind: "unary";
        input: typeof PauseConsumerRequestSchema;
        output: typeof PauseConsumerResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly resumeConsumer: MethodOf<{
        methodKind: "unary";
        input: typeof ResumeConsumerRequestSchema;
        output: typeof ResumeConsumerResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly retryNow: MethodOf<{
        methodKind: "unary";
        input: typeof RetryNowRequestSchema;
        output: typeof RetryNowResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly setHold: MethodOf<{
        methodKind: "unary";
        input: typeof SetHoldRequestSchema;
        output: typeof SetHoldResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly openCursor: MethodOf<{
        methodKind: "unary";
        input: typeof OpenCursorRequestSchema;
        output: typeof OpenCursorResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly getCursor: MethodOf<{
        methodKind: "unary";
        input: typeof GetCursorRequestSchema;
        output: typeof GetCursorResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly commitCursor: MethodOf<{
        methodKind: "unary";
        input: typeof CommitCursorRequestSchema;
        output: typeof CommitCursorResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly seekCursor: MethodOf<{
        methodKind: "unary";
        input: typeof SeekCursorRequestSchema;
        output: typeof SeekCursorResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly deleteCursor: MethodOf<{
        methodKind: "unary";
        input: typeof DeleteCursorRequestSchema;
        output: typeof DeleteCursorResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly listCursors: MethodOf<{
        methodKind: "unary";
        input: typeof ListCursorsRequestSchema;
        output: typeof ListCursorsResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly listProjections: MethodOf<{
        methodKind: "unary";
        input: typeof ListProjectionsRequestSchema;
        output: typeof ListProjectionsResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly reportProjection: MethodOf<{
        methodKind: "unary";
        input: typeof ReportProjectionRequestSchema;
        output: typeof ReportProjectionResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly listTopics: MethodOf<{
        methodKind: "unary";
        input: typeof ListTopicsRequestSchema;
        output: typeof ListTopicsResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly describeTopic: MethodOf<{
        methodKind: "unary";
        input: typeof DescribeTopicRequestSchema;
        output: typeof DescribeTopicResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly histogram: MethodOf<{
        methodKind: "unary";
        input: typeof HistogramRequestSchema;
        output: typeof HistogramResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly setRetention: MethodOf<{
        methodKind: "unary";
        input: typeof SetRetentionRequestSchema;
        output: typeof SetRetentionResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly trimTopic: MethodOf<{
        methodKind: "unary";
        input: typeof TrimTopicRequestSchema;
        output: typeof TrimTopicResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly redactEvents: MethodOf<{
        methodKind: "unary";
        input: typeof RedactEventsRequestSchema;
        output: typeof RedactEventsResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly deleteTopic: MethodOf<{
        methodKind: "unary";
        input: typeof DeleteTopicRequestSchema;
        output: typeof DeleteTopicResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly deleteTopicIf: MethodOf<{
        methodKind: "unary";
        input: typeof DeleteTopicIfRequestSchema;
        output: typeof DeleteTopicIfResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly waitForErasure: MethodOf<{
        methodKind: "unary";
        input: typeof WaitForErasureRequestSchema;
        output: typeof WaitForErasureResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly verify: MethodOf<{
        methodKind: "server_streaming";
        input: typeof VerifyRequestSchema;
        output: typeof VerifyResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly export: MethodOf<{
        methodKind: "server_streaming";
        input: typeof ExportRequestSchema;
        output: typeof ExportResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly import: MethodOf<{
        methodKind: "bidi_streaming";
        input: typeof ImportRequestSchema;
        output: typeof ImportResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly history: MethodOf<{
        methodKind: "unary";
        input: typeof HistoryRequestSchema;
        output: typeof HistoryResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly status: MethodOf<{
        methodKind: "unary";
        input: typeof StatusRequestSchema;
        output: typeof StatusResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly purgeBucket: MethodOf<{
        methodKind: "unary";
        input: typeof PurgeBucketRequestSchema;
        output: typeof PurgeBucketResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly append: {
        readonly path: string;
        readonly requestStream: boolean;
        readonly responseStream: boolean;
        readonly costOf?: (bytes: Uint8Array, costMax: number) => number;
        readonly request: Codec<SentAppend>;
        readonly response: Codec<Receipt$1>;
    };
    readonly appendStream: {
        readonly path: string;
        readonly requestStream: boolean;
        readonly responseStream: boolean;
        readonly costOf?: (bytes: Uint8Array, costMax: number) => number;
        readonly request: Codec<readonly StreamedAppend[]>;
        readonly response: Codec<readonly AppendOutcome[]>;
    };
    readonly read: {
        readonly path: string;
        readonly requestStream: boolean;
        readonly responseStream: boolean;
        readonly request: Codec<ReadRequest>;
        readonly costOf?: (bytes: Uint8Array, costMax: number) => number;
        readonly response: Codec<ReadMessage>;
    };
    readonly readEvents: {
        readonly path: string;
        readonly requestStream: boolean;
        readonly responseStream: boolean;
        readonly request: Codec<ReadRequest>;
        readonly costOf?: (bytes: Uint8Array, costMax: number) => number;
        readonly response: {
            readonly decode: (bytes: Uint8Array) => Event$1;
            readonly encode: typeof encodeEvent;
        };
    };
    readonly readPages: {
        readonly path: string;
        readonly requestStream: boolean;
        readonly responseStream: boolean;
        readonly costOf?: (bytes: Uint8Array, costMax: number) => number;
        readonly request: Codec<ReadPagesRequest>;
        readonly response: Codec<readonly ReadPage[]>;
    };
    readonly consume: {
        readonly path: string;
        readonly requestStream: boolean;
        readonly responseStream: boolean;
        readonly costOf?: (bytes: Uint8Array, costMax: number) => number;
        readonly request: Codec<ConsumeCommand>;
        readonly response: Codec<ConsumeReport>;
    };
};
declare const appendAllMethod: Method<readonly SentAppend[], AppendAllResponse>;
declare const clusterMethods: MethodsOf<{
    describeCluster: {
        methodKind: "unary";
        input: typeof DescribeClusterRequestSchema;
        output: typeof DescribeClusterResponseSchema;
    } & _bufbuild_protobuf.DescMethod;
    handOver: {
        methodKind: "unary";
        input: typeof HandOverRequestSchema;
        output: typeof HandOverResponseSchema;
    } & _bufbuild_protobuf.DescMethod;
    removeMember: {
        methodKind: "unary";
        input: typeof RemoveMemberRequestSchema;
        output: typeof RemoveMemberResponseSchema;
    } & _bufbuild_protobuf.DescMethod;
    addMember: {
        methodKind: "unary";
        input: typeof AddMemberRequestSchema;
        output: typeof AddMemberResponseSchema;
    } & _bufbuild_protobuf.DescMethod;
    setMinInSync: {
        methodKind: "unary";
        input: typeof SetMinInSyncRequestSchema;
        output: typeof SetMinInSyncResponseSchema;
    } & _bufbuild_protobuf.DescMethod;
    recover: {
        methodKind: "unary";
        input: typeof RecoverRequestSchema;
        output: typeof RecoverResponseSchema;
    } & _bufbuild_protobuf.DescMethod;
}>;
declare const legacyMethods: MethodsOf<{
    produce: {
        methodKind: "unary";
        input: typeof EventSchema;
        output: typeof EventSchema;
    } & _bufbuild_protobuf.DescMethod;
    consume: {
        methodKind: "bidi_streaming";
        input: typeof CursorSchema;
        output: typeof CursorSchema;
    } & _bufbuild_protobuf.DescMethod;
}>;
type OtherMethod = "append" | "appendAll" | "schedule" | "unschedule" | "read" | "cursor" | "consumer" | "waitForErasure" | "verify" | "exportTo" | "importFrom" | "close" | typeof Symbol.asyncDispose;
interface OperatedLog extends Omit<EventLogApi, OtherMethod>, RetryApi {
    replayDeadLetters(topic: string, options?: OwnReplayOptions): Promise<ReplayResult>;
    settleDeadLetter(topic: string, id: bigint, action: DeadLetterAction, within?: OwnReplayOptions["within"]): Promise<boolean>;
}
type OperationName = keyof OperatedLog;
type ArgumentsOf<Name extends OperationName> = Parameters<OperatedLog[Name]>;
type ResultOf<Name extends OperationName> = Awaited<ReturnType<OperatedLog[Name]>>;
interface Operation<Name extends OperationName, Request = unknown, Response = unknown> {
    readonly name: Name;
    readonly method: Method<Request, Response>;
    readonly kind: "read" | "leader-read" | "write" | "append";
    readonly subject?: string;
    request(...args: ArgumentsOf<Name>): Request;
    serve(log: Pick<OperatedLog, Name>, request: Request): Promise<Response>;
    result(response: Response, request: Request): ResultOf<Name>;
    warn?(response: Response, call: OperationCall<Name>): void;
    explain?(error: unknown, who?: string): void;
}
interface OperationCall<Name extends OperationName> {
    readonly log: object;
    readonly args: ArgumentsOf<Name>;
}
type Send = <Request, Response>(method: Method<Request, Response>, request: Request, signal?: AbortSignalLike) => Promise<Response>;
declare function sendOperation<Name extends OperationName, Request, Response>({ method, result, warn, explain }: Operation<Name, Request, Response>, request: Request, send: Send, who?: string, call?: OperationCall<Name>): Promise<ResultOf<Name>>;
declare function callOperation<Name extends OperationName>(log: OperatedLog, name: Name, args: ArgumentsOf<Name>): Promise<ResultOf<Name>>;
interface CursorName {
    readonly topic: string;
    readonly consumer: string;
    readonly hold?: boolean | undefined;
}
declare function cursorWrites(cursor: CheckedCursor, send: Send): CursorWrites;
declare function openCursorRequest(cursor: CursorName, from: Position$1 | undefined, match?: CheckedQuery): OpenCursorRequest;
declare function commitCursorRequest(cursor: CursorName, event: EventReference, session: bigint | undefined): CommitCursorRequest;
declare function seekCursorRequest(cursor: CursorName, position: Position$1): SeekCursorRequest;
declare function notEmpty<Value>(value: Value | undefined, what: string): Value;
declare const operations: {
    readonly [Name in OperationName]: Operation<Name>;
};
declare function operationFor<Name extends OperationName>(name: Name, args: ArgumentsOf<Name>): Operation<Name>;
declare const trimTopicRequest: (topic: string, options: TrimOptions) => TrimTopicRequest;
declare const replayDeadLettersRequest: (topic: string, options?: _goethe_core.OwnReplayOptions | undefined) => ReplayDeadLettersRequest;
declare const redactEventsRequest: (topics: _goethe_core.TopicSelector, options: _goethe_core.RedactOptions) => RedactEventsRequest;
declare const setRetentionRequest: (topic: string, retention: _goethe_core.Retention | null) => SetRetentionRequest;
declare function deleteTopicRequest(topic: string): DeleteTopicRequest;
declare const conditionalDeletion: Operation<"deleteTopic">;
type HealthCheckRequest = Message<"grpc.health.v1.HealthCheckRequest"> & {
    service: string;
};
type HealthCheckResponse$1 = Message<"grpc.health.v1.HealthCheckResponse"> & {
    status: HealthCheckResponse_ServingStatus;
};
declare const HealthCheckResponseSchema: GenMessage<HealthCheckResponse$1>;
declare enum HealthCheckResponse_ServingStatus {
    UNKNOWN = 0,
    SERVING = 1,
    NOT_SERVING = 2,
    SERVICE_UNKNOWN = 3
}
type HealthListResponse = Message<"grpc.health.v1.HealthListResponse"> & {
    statuses: {
        [key: string]: HealthCheckResponse$1;
    };
};
declare const HealthListResponseSchema: GenMessage<HealthListResponse>;
type HealthCheckResponse = MessageShape<typeof HealthCheckResponseSchema>;
declare const healthMethods: {
    readonly check: Method<HealthCheckRequest, HealthCheckResponse$1>;
    readonly watch: Method<HealthCheckRequest, HealthCheckResponse$1>;
    readonly list: Method<_bufbuild_protobuf.Message<"grpc.health.v1.HealthListRequest">, HealthListResponse>;
};
declare const reflectionMethods: {
    readonly v1: Method<ServerReflectionRequest, ServerReflectionResponse>;
    readonly v1alpha: {
        readonly requestStream: boolean;
        readonly responseStream: boolean;
        readonly request: Codec<ServerReflectionRequest>;
        readonly response: Codec<ServerReflectionResponse>;
        readonly costOf?: (bytes: Uint8Array, costMax: number) => number;
        readonly path: "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo";
    };
};
declare const itemCosts: {
    readonly append: 2048;
    readonly described: 512;
    readonly event: 256;
    readonly value: 64;
};
declare function costMaxOf(messageBytesMax: number): number;
declare function tooManyItems(costMax: number): GoetheError;
declare const storeFailures: readonly GoetheErrorCode[];
declare function withoutPaths(reason: string): string;
export { HealthCheckResponseSchema, HealthListResponseSchema, Reflection, HealthCheckResponse_ServingStatus as ServingStatus, appendAllMethod, appendRequestSize, appendToSend, bucketFromMessage, bucketToMessage, callOperation, clusterFromMessage, clusterMethods, clusterToMessage, codeOfStatus, commitCursorRequest, conditionalDeletion, consistencyFromMessage, consistencyToMessage, costMaxOf, cursorFromMessage, cursorPositionFromMessage, cursorPositionToMessage, cursorToMessage, cursorWrites, decodeError, deleteTopicRequest, detailsTrailer, durabilityFromMessage, durabilityToMessage, encodeErrorDetails, endingReadsHeader, errorFromMessage, errorToMessage, eventFromMessage, eventLogMethods, eventToMessage, expectationFromMessage, expectationToMessage, explainReadRefusal, explainRefusal, fileDescriptors, goetheError, grpcStatus, grpcStatusOf, healthMethods, heartbeatsHeader, httpStatusOf, idOf, isErrorCode, itemCosts, knownOptions, legacyMethods, mayBeDone, messageBytesHeader, messageCodec, messages_d as messages, nearestFromMessage, nearestToMessage, notEmpty, openCursorRequest, operationFor, operations, optionsFromMessage, optionsToMessage, positionFromMessage, positionToMessage, progressFromMessage, progressToMessage, queryFromMessage, queryToMessage, readTopicsFromMessage, receiptFromMessage, receiptToMessage, redactEventsRequest, reflectionMethods, replayDeadLettersRequest, replayFromMessage, retentionFromMessage, retentionToMessage, seekCursorRequest, selectorFromMessage, selectorToMessage, sendOperation, servedFiles, setRetentionRequest, storeFailures, streamsHeader, tooManyItems, topicFromMessage, topicToMessage, trimFromMessage, trimToMessage, trimTopicRequest, unknownOption, unknownToServer, verifyFromMessage, verifyToMessage, withoutPaths };
export type { AppendOutcome, ArgumentsOf, ClusterCoordinator, ClusterMember, ClusterStatus, Codec, ConsumeCommand, ConsumeReport, CursorName, HealthCheckResponse, Method, Operation, OperationName, ReadMessage, ReadPage, ResultOf, Send, SentAppend, SentDelivery, ServerReflectionRequest, ServerReflectionResponse, Settlement, StreamedAppend, StreamedReceipt };
