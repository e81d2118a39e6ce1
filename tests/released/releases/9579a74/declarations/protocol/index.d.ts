import * as _bufbuild_protobuf from "@bufbuild/protobuf";
import { Message, DescMessage, MessageShape } from "@bufbuild/protobuf";
export { create } from "@bufbuild/protobuf";
import { AppendPart, BlockRange as BlockRange$1 } from "@goethe/core/contract";
import { GenMessage, GenService, GenFile, GenEnum } from "@bufbuild/protobuf/codegenv2";
import { GoetheError, HistogramBucket as HistogramBucket$1, Consistency as Consistency$1, CursorDescription as CursorDescription$1, CursorPosition as CursorPosition$1, Durability as Durability$1, LogEvent, Expectation as Expectation$1, SeekOptions, Position as Position$1, TransferProgress as TransferProgress$1, Receipt as Receipt$1, Retention as Retention$1, TopicSelector, TopicDescription, TrimResult, VerifyStep, GoetheErrorCode } from "@goethe/core";
interface StreamedAppend extends AppendPart {
    also?: readonly AppendPart[] | undefined;
}
declare function appendRequestSize(part: AppendPart): number;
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
};
declare const DescribeClusterResponseSchema: GenMessage<DescribeClusterResponse>;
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
};
declare const ClusterMemberSchema: GenMessage<ClusterMember$1>;
type HandOverRequest = Message<"goethe.v1.HandOverRequest"> & {
    epoch: bigint;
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
    members: ClusterMember[];
}
interface ClusterMember {
    member: string;
    role: string | undefined;
    health: string;
    reason: string | undefined;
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
        case: undefined;
        value?: undefined;
    };
};
declare const SelectorSchema: GenMessage<Selector>;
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
};
declare const ReadRequestSchema: GenMessage<ReadRequest>;
type ReadResponse = Message<"goethe.v1.ReadResponse"> & {
    blocks: BlockRange[];
    beganAfter?: bigint | undefined;
};
declare const ReadResponseSchema: GenMessage<ReadResponse>;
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
};
declare const EventBlockSchema: GenMessage<EventBlock>;
type Event$1 = Message<"goethe.v1.Event"> & {
    topic: string;
    id: bigint;
    sequence: bigint;
    payload: Uint8Array;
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
declare const file_goethe_v1_consume: GenFile;
type ConsumeRequest = Message<"goethe.v1.ConsumeRequest"> & {
    open?: ConsumeOpen | undefined;
    credit: number;
    acks: bigint[];
    nacks: Nack[];
    extends: bigint[];
    releases: bigint[];
};
declare const ConsumeRequestSchema: GenMessage<ConsumeRequest>;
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
};
declare const ConsumeOpenSchema: GenMessage<ConsumeOpen>;
type Nack = Message<"goethe.v1.Nack"> & {
    number: bigint;
    delayMs: bigint;
};
declare const NackSchema: GenMessage<Nack>;
type ConsumeResponse = Message<"goethe.v1.ConsumeResponse"> & {
    instance: string;
    deliveries: Delivery[];
    settlements: Settlement$1[];
};
declare const ConsumeResponseSchema: GenMessage<ConsumeResponse>;
type Delivery = Message<"goethe.v1.Delivery"> & {
    number: bigint;
    id: bigint;
    sequence: bigint;
    attempt: number;
    payload: Uint8Array;
};
declare const DeliverySchema: GenMessage<Delivery>;
type Settlement$1 = Message<"goethe.v1.Settlement"> & {
    numbers: bigint[];
    error?: Error | undefined;
};
declare const SettlementSchema: GenMessage<Settlement$1>;
interface ConsumeCommand {
    open?: ConsumeOpen | undefined;
    credit: number;
    acks: number[];
    nacks: {
        number: number;
        delayMs: number;
    }[];
    extends: number[];
    releases: number[];
}
interface SentDelivery {
    number: number;
    id: bigint;
    sequence: number;
    attempt: number;
    payload: Uint8Array;
}
interface Settlement {
    numbers: number[];
    error: GoetheError | undefined;
}
interface ConsumeReport {
    instance: string;
    deliveries: SentDelivery[];
    settlements: Settlement[];
}
declare const file_goethe_v1_append: GenFile;
type AppendRequest = Message<"goethe.v1.AppendRequest"> & {
    topic: string;
    payloads: Uint8Array[];
    expect?: Expectation | undefined;
    producer?: Producer | undefined;
    time?: bigint | undefined;
    also: AppendRequest[];
};
declare const AppendRequestSchema: GenMessage<AppendRequest>;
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
};
declare const ExpectationSchema: GenMessage<Expectation>;
type Producer = Message<"goethe.v1.Producer"> & {
    id: string;
    sequence: bigint;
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
};
declare const ListTopicsRequestSchema: GenMessage<ListTopicsRequest>;
type ListTopicsResponse = Message<"goethe.v1.ListTopicsResponse"> & {
    topics: string[];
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
};
declare const HistogramRequestSchema: GenMessage<HistogramRequest>;
type HistogramResponse = Message<"goethe.v1.HistogramResponse"> & {
    buckets: HistogramBucket[];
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
type DeleteTopicRequest = Message<"goethe.v1.DeleteTopicRequest"> & {
    topic: string;
};
declare const DeleteTopicRequestSchema: GenMessage<DeleteTopicRequest>;
type DeleteTopicResponse = Message<"goethe.v1.DeleteTopicResponse"> & {};
declare const DeleteTopicResponseSchema: GenMessage<DeleteTopicResponse>;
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
};
declare const StatusResponseSchema: GenMessage<StatusResponse>;
declare const file_goethe_v1_cursors: GenFile;
type OpenCursorRequest = Message<"goethe.v1.OpenCursorRequest"> & {
    topic: string;
    consumer: string;
    from?: Position | undefined;
    hold?: boolean | undefined;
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
};
declare const GetCursorRequestSchema: GenMessage<GetCursorRequest>;
type GetCursorResponse = Message<"goethe.v1.GetCursorResponse"> & {
    position?: CursorPosition | undefined;
    lag: bigint;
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
type ListCursorsRequest = Message<"goethe.v1.ListCursorsRequest"> & {
    topic: string;
    limit: number;
    after?: CursorName | undefined;
};
declare const ListCursorsRequestSchema: GenMessage<ListCursorsRequest>;
type CursorName = Message<"goethe.v1.CursorName"> & {
    topic: string;
    consumer: string;
};
declare const CursorNameSchema: GenMessage<CursorName>;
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
};
declare const CursorDescriptionSchema: GenMessage<CursorDescription>;
declare const file_goethe_v1_transfer: GenFile;
type ExportRequest = Message<"goethe.v1.ExportRequest"> & {
    after?: bigint | undefined;
};
declare const ExportRequestSchema: GenMessage<ExportRequest>;
type ExportResponse = Message<"goethe.v1.ExportResponse"> & {
    chunk: Uint8Array;
    progress?: TransferProgress | undefined;
    logId: string;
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
};
declare const ImportResponseSchema: GenMessage<ImportResponse>;
declare function positionToMessage(position: Position$1): Position;
declare function positionFromMessage(message: Position | undefined): Position$1 | undefined;
declare function idOf(time: Date | bigint): bigint;
declare function selectorToMessage(selector: TopicSelector): Selector;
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
declare function eventToMessage({ topic, id, sequence, payload }: LogEvent): Event$1;
declare function eventFromMessage({ topic, id, sequence, payload }: Event$1): LogEvent;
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
declare function verifyToMessage(step: VerifyStep): VerifyResponse;
declare function verifyFromMessage({ step }: VerifyResponse): VerifyStep | undefined;
declare function progressToMessage(progress: TransferProgress$1): TransferProgress;
declare function progressFromMessage(message: TransferProgress): TransferProgress$1;
declare function fileDescriptors({ legacy }?: {
    legacy?: boolean;
}): Uint8Array[];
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
declare function grpcStatusOf(code: GoetheErrorCode): number;
declare function httpStatusOf(code: GoetheErrorCode): number;
declare function codeOfStatus(status: number): GoetheErrorCode;
type AppendOutcome = StreamedReceipt | GoetheError;
interface StreamedReceipt extends Receipt$1 {
    also?: readonly Receipt$1[] | undefined;
}
interface ReadMessage {
    ranges: BlockRange$1[];
    beganAfter: bigint | undefined;
}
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
    read: {
        methodKind: "server_streaming";
        input: typeof ReadRequestSchema;
        output: typeof ReadResponseSchema;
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
    deleteTopic: {
        methodKind: "unary";
        input: typeof DeleteTopicRequestSchema;
        output: typeof DeleteTopicResponseSchema;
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
    status: {
        methodKind: "unary";
        input: typeof StatusRequestSchema;
        output: typeof StatusResponseSchema;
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
type messages_AddMemberRequest = AddMemberRequest;
declare const messages_AddMemberRequestSchema: typeof AddMemberRequestSchema;
type messages_AddMemberResponse = AddMemberResponse;
declare const messages_AddMemberResponseSchema: typeof AddMemberResponseSchema;
type messages_AppendAllRequest = AppendAllRequest;
declare const messages_AppendAllRequestSchema: typeof AppendAllRequestSchema;
type messages_AppendAllResponse = AppendAllResponse;
declare const messages_AppendAllResponseSchema: typeof AppendAllResponseSchema;
type messages_AppendRequest = AppendRequest;
declare const messages_AppendRequestSchema: typeof AppendRequestSchema;
type messages_AppendResponse = AppendResponse;
declare const messages_AppendResponseSchema: typeof AppendResponseSchema;
type messages_AppendResult = AppendResult;
declare const messages_AppendResultSchema: typeof AppendResultSchema;
type messages_AppendStreamRequest = AppendStreamRequest;
declare const messages_AppendStreamRequestSchema: typeof AppendStreamRequestSchema;
type messages_AppendStreamResponse = AppendStreamResponse;
declare const messages_AppendStreamResponseSchema: typeof AppendStreamResponseSchema;
type messages_BlockRange = BlockRange;
declare const messages_BlockRangeSchema: typeof BlockRangeSchema;
declare const messages_Cluster: typeof Cluster;
declare const messages_ClusterMemberSchema: typeof ClusterMemberSchema;
type messages_CommitCursorRequest = CommitCursorRequest;
declare const messages_CommitCursorRequestSchema: typeof CommitCursorRequestSchema;
type messages_CommitCursorResponse = CommitCursorResponse;
declare const messages_CommitCursorResponseSchema: typeof CommitCursorResponseSchema;
type messages_Consistency = Consistency;
declare const messages_Consistency: typeof Consistency;
declare const messages_ConsistencySchema: typeof ConsistencySchema;
type messages_ConsumeOpen = ConsumeOpen;
declare const messages_ConsumeOpenSchema: typeof ConsumeOpenSchema;
type messages_ConsumeRequest = ConsumeRequest;
declare const messages_ConsumeRequestSchema: typeof ConsumeRequestSchema;
type messages_ConsumeResponse = ConsumeResponse;
declare const messages_ConsumeResponseSchema: typeof ConsumeResponseSchema;
type messages_CursorDescription = CursorDescription;
declare const messages_CursorDescriptionSchema: typeof CursorDescriptionSchema;
type messages_CursorName = CursorName;
declare const messages_CursorNameSchema: typeof CursorNameSchema;
type messages_CursorPosition = CursorPosition;
declare const messages_CursorPositionSchema: typeof CursorPositionSchema;
type messages_DeleteCursorRequest = DeleteCursorRequest;
declare const messages_DeleteCursorRequestSchema: typeof DeleteCursorRequestSchema;
type messages_DeleteCursorResponse = DeleteCursorResponse;
declare const messages_DeleteCursorResponseSchema: typeof DeleteCursorResponseSchema;
type messages_DeleteTopicRequest = DeleteTopicRequest;
declare const messages_DeleteTopicRequestSchema: typeof DeleteTopicRequestSchema;
type messages_DeleteTopicResponse = DeleteTopicResponse;
declare const messages_DeleteTopicResponseSchema: typeof DeleteTopicResponseSchema;
type messages_Delivery = Delivery;
declare const messages_DeliverySchema: typeof DeliverySchema;
type messages_DescribeClusterRequest = DescribeClusterRequest;
declare const messages_DescribeClusterRequestSchema: typeof DescribeClusterRequestSchema;
type messages_DescribeClusterResponse = DescribeClusterResponse;
declare const messages_DescribeClusterResponseSchema: typeof DescribeClusterResponseSchema;
type messages_DescribeTopicRequest = DescribeTopicRequest;
declare const messages_DescribeTopicRequestSchema: typeof DescribeTopicRequestSchema;
type messages_DescribeTopicResponse = DescribeTopicResponse;
declare const messages_DescribeTopicResponseSchema: typeof DescribeTopicResponseSchema;
type messages_Durability = Durability;
declare const messages_Durability: typeof Durability;
declare const messages_DurabilitySchema: typeof DurabilitySchema;
type messages_Edge = Edge;
declare const messages_Edge: typeof Edge;
declare const messages_EdgeSchema: typeof EdgeSchema;
type messages_Error = Error;
declare const messages_ErrorSchema: typeof ErrorSchema;
type messages_EventBlock = EventBlock;
declare const messages_EventBlockSchema: typeof EventBlockSchema;
declare const messages_EventLog: typeof EventLog;
type messages_EventPlace = EventPlace;
declare const messages_EventPlaceSchema: typeof EventPlaceSchema;
type messages_Expectation = Expectation;
declare const messages_ExpectationSchema: typeof ExpectationSchema;
type messages_ExportRequest = ExportRequest;
declare const messages_ExportRequestSchema: typeof ExportRequestSchema;
type messages_ExportResponse = ExportResponse;
declare const messages_ExportResponseSchema: typeof ExportResponseSchema;
type messages_GetCursorRequest = GetCursorRequest;
declare const messages_GetCursorRequestSchema: typeof GetCursorRequestSchema;
type messages_GetCursorResponse = GetCursorResponse;
declare const messages_GetCursorResponseSchema: typeof GetCursorResponseSchema;
type messages_HandOverRequest = HandOverRequest;
declare const messages_HandOverRequestSchema: typeof HandOverRequestSchema;
type messages_HandOverResponse = HandOverResponse;
declare const messages_HandOverResponseSchema: typeof HandOverResponseSchema;
type messages_HistogramBucket = HistogramBucket;
declare const messages_HistogramBucketSchema: typeof HistogramBucketSchema;
type messages_HistogramRequest = HistogramRequest;
declare const messages_HistogramRequestSchema: typeof HistogramRequestSchema;
type messages_HistogramResponse = HistogramResponse;
declare const messages_HistogramResponseSchema: typeof HistogramResponseSchema;
type messages_ImportRequest = ImportRequest;
declare const messages_ImportRequestSchema: typeof ImportRequestSchema;
type messages_ImportResponse = ImportResponse;
declare const messages_ImportResponseSchema: typeof ImportResponseSchema;
type messages_ListCursorsRequest = ListCursorsRequest;
declare const messages_ListCursorsRequestSchema: typeof ListCursorsRequestSchema;
type messages_ListCursorsResponse = ListCursorsResponse;
declare const messages_ListCursorsResponseSchema: typeof ListCursorsResponseSchema;
type messages_ListTopicsRequest = ListTopicsRequest;
declare const messages_ListTopicsRequestSchema: typeof ListTopicsRequestSchema;
type messages_ListTopicsResponse = ListTopicsResponse;
declare const messages_ListTopicsResponseSchema: typeof ListTopicsResponseSchema;
type messages_Nack = Nack;
declare const messages_NackSchema: typeof NackSchema;
type messages_Nearest = Nearest;
declare const messages_Nearest: typeof Nearest;
declare const messages_NearestSchema: typeof NearestSchema;
type messages_OpenCursorRequest = OpenCursorRequest;
declare const messages_OpenCursorRequestSchema: typeof OpenCursorRequestSchema;
type messages_OpenCursorResponse = OpenCursorResponse;
declare const messages_OpenCursorResponseSchema: typeof OpenCursorResponseSchema;
type messages_Position = Position;
declare const messages_PositionSchema: typeof PositionSchema;
type messages_Producer = Producer;
declare const messages_ProducerSchema: typeof ProducerSchema;
type messages_ReadRequest = ReadRequest;
declare const messages_ReadRequestSchema: typeof ReadRequestSchema;
type messages_ReadResponse = ReadResponse;
declare const messages_ReadResponseSchema: typeof ReadResponseSchema;
type messages_Receipt = Receipt;
declare const messages_ReceiptSchema: typeof ReceiptSchema;
type messages_RecoverRequest = RecoverRequest;
declare const messages_RecoverRequestSchema: typeof RecoverRequestSchema;
type messages_RecoverResponse = RecoverResponse;
declare const messages_RecoverResponseSchema: typeof RecoverResponseSchema;
type messages_RemoveMemberRequest = RemoveMemberRequest;
declare const messages_RemoveMemberRequestSchema: typeof RemoveMemberRequestSchema;
type messages_RemoveMemberResponse = RemoveMemberResponse;
declare const messages_RemoveMemberResponseSchema: typeof RemoveMemberResponseSchema;
type messages_Retention = Retention;
declare const messages_RetentionSchema: typeof RetentionSchema;
type messages_SeekCursorRequest = SeekCursorRequest;
declare const messages_SeekCursorRequestSchema: typeof SeekCursorRequestSchema;
type messages_SeekCursorResponse = SeekCursorResponse;
declare const messages_SeekCursorResponseSchema: typeof SeekCursorResponseSchema;
type messages_SeekRequest = SeekRequest;
declare const messages_SeekRequestSchema: typeof SeekRequestSchema;
type messages_SeekResponse = SeekResponse;
declare const messages_SeekResponseSchema: typeof SeekResponseSchema;
type messages_Selector = Selector;
declare const messages_SelectorSchema: typeof SelectorSchema;
type messages_SetMinInSyncRequest = SetMinInSyncRequest;
declare const messages_SetMinInSyncRequestSchema: typeof SetMinInSyncRequestSchema;
type messages_SetMinInSyncResponse = SetMinInSyncResponse;
declare const messages_SetMinInSyncResponseSchema: typeof SetMinInSyncResponseSchema;
type messages_SetRetentionRequest = SetRetentionRequest;
declare const messages_SetRetentionRequestSchema: typeof SetRetentionRequestSchema;
type messages_SetRetentionResponse = SetRetentionResponse;
declare const messages_SetRetentionResponseSchema: typeof SetRetentionResponseSchema;
declare const messages_SettlementSchema: typeof SettlementSchema;
type messages_StatusRequest = StatusRequest;
declare const messages_StatusRequestSchema: typeof StatusRequestSchema;
type messages_StatusResponse = StatusResponse;
declare const messages_StatusResponseSchema: typeof StatusResponseSchema;
type messages_TransferProgress = TransferProgress;
declare const messages_TransferProgressSchema: typeof TransferProgressSchema;
type messages_TrimTopicRequest = TrimTopicRequest;
declare const messages_TrimTopicRequestSchema: typeof TrimTopicRequestSchema;
type messages_TrimTopicResponse = TrimTopicResponse;
declare const messages_TrimTopicResponseSchema: typeof TrimTopicResponseSchema;
type messages_VerifyProblem = VerifyProblem;
declare const messages_VerifyProblemSchema: typeof VerifyProblemSchema;
type messages_VerifyProgress = VerifyProgress;
declare const messages_VerifyProgressSchema: typeof VerifyProgressSchema;
type messages_VerifyRequest = VerifyRequest;
declare const messages_VerifyRequestSchema: typeof VerifyRequestSchema;
type messages_VerifyResponse = VerifyResponse;
declare const messages_VerifyResponseSchema: typeof VerifyResponseSchema;
declare const messages_file_goethe_v1_administration: typeof file_goethe_v1_administration;
declare const messages_file_goethe_v1_append: typeof file_goethe_v1_append;
declare const messages_file_goethe_v1_cluster: typeof file_goethe_v1_cluster;
declare const messages_file_goethe_v1_consume: typeof file_goethe_v1_consume;
declare const messages_file_goethe_v1_cursors: typeof file_goethe_v1_cursors;
declare const messages_file_goethe_v1_error: typeof file_goethe_v1_error;
declare const messages_file_goethe_v1_event_log: typeof file_goethe_v1_event_log;
declare const messages_file_goethe_v1_read: typeof file_goethe_v1_read;
declare const messages_file_goethe_v1_transfer: typeof file_goethe_v1_transfer;
declare namespace messages {
    export { type messages_AddMemberRequest as AddMemberRequest, messages_AddMemberRequestSchema as AddMemberRequestSchema, type messages_AddMemberResponse as AddMemberResponse, messages_AddMemberResponseSchema as AddMemberResponseSchema, type messages_AppendAllRequest as AppendAllRequest, messages_AppendAllRequestSchema as AppendAllRequestSchema, type messages_AppendAllResponse as AppendAllResponse, messages_AppendAllResponseSchema as AppendAllResponseSchema, type messages_AppendRequest as AppendRequest, messages_AppendRequestSchema as AppendRequestSchema, type messages_AppendResponse as AppendResponse, messages_AppendResponseSchema as AppendResponseSchema, type messages_AppendResult as AppendResult, messages_AppendResultSchema as AppendResultSchema, type messages_AppendStreamRequest as AppendStreamRequest, messages_AppendStreamRequestSchema as AppendStreamRequestSchema, type messages_AppendStreamResponse as AppendStreamResponse, messages_AppendStreamResponseSchema as AppendStreamResponseSchema, type messages_BlockRange as BlockRange, messages_BlockRangeSchema as BlockRangeSchema, messages_Cluster as Cluster, type ClusterMember$1 as ClusterMember, messages_ClusterMemberSchema as ClusterMemberSchema, type messages_CommitCursorRequest as CommitCursorRequest, messages_CommitCursorRequestSchema as CommitCursorRequestSchema, type messages_CommitCursorResponse as CommitCursorResponse, messages_CommitCursorResponseSchema as CommitCursorResponseSchema, messages_Consistency as Consistency, messages_ConsistencySchema as ConsistencySchema, type messages_ConsumeOpen as ConsumeOpen, messages_ConsumeOpenSchema as ConsumeOpenSchema, type messages_ConsumeRequest as ConsumeRequest, messages_ConsumeRequestSchema as ConsumeRequestSchema, type messages_ConsumeResponse as ConsumeResponse, messages_ConsumeResponseSchema as ConsumeResponseSchema, type messages_CursorDescription as CursorDescription, messages_CursorDescriptionSchema as CursorDescriptionSchema, type messages_CursorName as CursorName, messages_CursorNameSchema as CursorNameSchema, type messages_CursorPosition as CursorPosition, messages_CursorPositionSchema as CursorPositionSchema, type messages_DeleteCursorRequest as DeleteCursorRequest, messages_DeleteCursorRequestSchema as DeleteCursorRequestSchema, type messages_DeleteCursorResponse as DeleteCursorResponse, messages_DeleteCursorResponseSchema as DeleteCursorResponseSchema, type messages_DeleteTopicRequest as DeleteTopicRequest, messages_DeleteTopicRequestSchema as DeleteTopicRequestSchema, type messages_DeleteTopicResponse as DeleteTopicResponse, messages_DeleteTopicResponseSchema as DeleteTopicResponseSchema, type messages_Delivery as Delivery, messages_DeliverySchema as DeliverySchema, type messages_DescribeClusterRequest as DescribeClusterRequest, messages_DescribeClusterRequestSchema as DescribeClusterRequestSchema, type messages_DescribeClusterResponse as DescribeClusterResponse, messages_DescribeClusterResponseSchema as DescribeClusterResponseSchema, type messages_DescribeTopicRequest as DescribeTopicRequest, messages_DescribeTopicRequestSchema as DescribeTopicRequestSchema, type messages_DescribeTopicResponse as DescribeTopicResponse, messages_DescribeTopicResponseSchema as DescribeTopicResponseSchema, messages_Durability as Durability, messages_DurabilitySchema as DurabilitySchema, messages_Edge as Edge, messages_EdgeSchema as EdgeSchema, type messages_Error as Error, messages_ErrorSchema as ErrorSchema, type Event$1 as Event, type messages_EventBlock as EventBlock, messages_EventBlockSchema as EventBlockSchema, messages_EventLog as EventLog, type messages_EventPlace as EventPlace, messages_EventPlaceSchema as EventPlaceSchema, EventSchema$1 as EventSchema, type messages_Expectation as Expectation, messages_ExpectationSchema as ExpectationSchema, type messages_ExportRequest as ExportRequest, messages_ExportRequestSchema as ExportRequestSchema, type messages_ExportResponse as ExportResponse, messages_ExportResponseSchema as ExportResponseSchema, type messages_GetCursorRequest as GetCursorRequest, messages_GetCursorRequestSchema as GetCursorRequestSchema, type messages_GetCursorResponse as GetCursorResponse, messages_GetCursorResponseSchema as GetCursorResponseSchema, type messages_HandOverRequest as HandOverRequest, messages_HandOverRequestSchema as HandOverRequestSchema, type messages_HandOverResponse as HandOverResponse, messages_HandOverResponseSchema as HandOverResponseSchema, type messages_HistogramBucket as HistogramBucket, messages_HistogramBucketSchema as HistogramBucketSchema, type messages_HistogramRequest as HistogramRequest, messages_HistogramRequestSchema as HistogramRequestSchema, type messages_HistogramResponse as HistogramResponse, messages_HistogramResponseSchema as HistogramResponseSchema, type messages_ImportRequest as ImportRequest, messages_ImportRequestSchema as ImportRequestSchema, type messages_ImportResponse as ImportResponse, messages_ImportResponseSchema as ImportResponseSchema, type Cursor as LegacyCursor, CursorSchema as LegacyCursorSchema, type Event as LegacyEvent, EventSchema as LegacyEventSchema, Goethe as LegacyService, type messages_ListCursorsRequest as ListCursorsRequest, messages_ListCursorsRequestSchema as ListCursorsRequestSchema, type messages_ListCursorsResponse as ListCursorsResponse, messages_ListCursorsResponseSchema as ListCursorsResponseSchema, type messages_ListTopicsRequest as ListTopicsRequest, messages_ListTopicsRequestSchema as ListTopicsRequestSchema, type messages_ListTopicsResponse as ListTopicsResponse, messages_ListTopicsResponseSchema as ListTopicsResponseSchema, type messages_Nack as Nack, messages_NackSchema as NackSchema, messages_Nearest as Nearest, messages_NearestSchema as NearestSchema, type messages_OpenCursorRequest as OpenCursorRequest, messages_OpenCursorRequestSchema as OpenCursorRequestSchema, type messages_OpenCursorResponse as OpenCursorResponse, messages_OpenCursorResponseSchema as OpenCursorResponseSchema, type messages_Position as Position, messages_PositionSchema as PositionSchema, type messages_Producer as Producer, messages_ProducerSchema as ProducerSchema, type messages_ReadRequest as ReadRequest, messages_ReadRequestSchema as ReadRequestSchema, type messages_ReadResponse as ReadResponse, messages_ReadResponseSchema as ReadResponseSchema, type messages_Receipt as Receipt, messages_ReceiptSchema as ReceiptSchema, type messages_RecoverRequest as RecoverRequest, messages_RecoverRequestSchema as RecoverRequestSchema, type messages_RecoverResponse as RecoverResponse, messages_RecoverResponseSchema as RecoverResponseSchema, type messages_RemoveMemberRequest as RemoveMemberRequest, messages_RemoveMemberRequestSchema as RemoveMemberRequestSchema, type messages_RemoveMemberResponse as RemoveMemberResponse, messages_RemoveMemberResponseSchema as RemoveMemberResponseSchema, type messages_Retention as Retention, messages_RetentionSchema as RetentionSchema, type messages_SeekCursorRequest as SeekCursorRequest, messages_SeekCursorRequestSchema as SeekCursorRequestSchema, type messages_SeekCursorResponse as SeekCursorResponse, messages_SeekCursorResponseSchema as SeekCursorResponseSchema, type messages_SeekRequest as SeekRequest, messages_SeekRequestSchema as SeekRequestSchema, type messages_SeekResponse as SeekResponse, messages_SeekResponseSchema as SeekResponseSchema, type messages_Selector as Selector, messages_SelectorSchema as SelectorSchema, type messages_SetMinInSyncRequest as SetMinInSyncRequest, messages_SetMinInSyncRequestSchema as SetMinInSyncRequestSchema, type messages_SetMinInSyncResponse as SetMinInSyncResponse, messages_SetMinInSyncResponseSchema as SetMinInSyncResponseSchema, type messages_SetRetentionRequest as SetRetentionRequest, messages_SetRetentionRequestSchema as SetRetentionRequestSchema, type messages_SetRetentionResponse as SetRetentionResponse, messages_SetRetentionResponseSchema as SetRetentionResponseSchema, type Settlement$1 as Settlement, messages_SettlementSchema as SettlementSchema, type messages_StatusRequest as StatusRequest, messages_StatusRequestSchema as StatusRequestSchema, type messages_StatusResponse as StatusResponse, messages_StatusResponseSchema as StatusResponseSchema, type messages_TransferProgress as TransferProgress, messages_TransferProgressSchema as TransferProgressSchema, type messages_TrimTopicRequest as TrimTopicRequest, messages_TrimTopicRequestSchema as TrimTopicRequestSchema, type messages_TrimTopicResponse as TrimTopicResponse, messages_TrimTopicResponseSchema as TrimTopicResponseSchema, type messages_VerifyProblem as VerifyProblem, messages_VerifyProblemSchema as VerifyProblemSchema, type messages_VerifyProgress as VerifyProgress, messages_VerifyProgressSchema as VerifyProgressSchema, type messages_VerifyRequest as VerifyRequest, messages_VerifyRequestSchema as VerifyRequestSchema, type messages_VerifyResponse as VerifyResponse, messages_VerifyResponseSchema as VerifyResponseSchema, messages_file_goethe_v1_administration as file_goethe_v1_administration, messages_file_goethe_v1_append as file_goethe_v1_append, messages_file_goethe_v1_cluster as file_goethe_v1_cluster, messages_file_goethe_v1_consume as file_goethe_v1_consume, messages_file_goethe_v1_cursors as file_goethe_v1_cursors, messages_file_goethe_v1_error as file_goethe_v1_error, messages_file_goethe_v1_event_log as file_goethe_v1_event_log, messages_file_goethe_v1_read as file_goethe_v1_read, messages_file_goethe_v1_transfer as file_goethe_v1_transfer, file_io_typusomega_goethe_goethe as legacyFile };
}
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
declare const eventLogMethods: {
    readonly append: {
        readonly request: Codec<AppendPart>;
        readonly response: Codec<Receipt$1>;
        readonly path: string;
        readonly requestStream: boolean;
        readonly responseStream: boolean;
    };
    readonly appendStream: {
        readonly request: Codec<readonly StreamedAppend[]>;
        readonly response: Codec<readonly AppendOutcome[]>;
        readonly path: string;
        readonly requestStream: boolean;
        readonly responseStream: boolean;
    };
    readonly appendAll: MethodOf<{
        methodKind: "unary";
        input: typeof AppendAllRequestSchema;
        output: typeof AppendAllResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly read: {
        readonly response: Codec<ReadMessage>;
        readonly path: string;
        readonly requestStream: boolean;
        readonly responseStream: boolean;
        readonly request: Codec<ReadRequest>;
    };
    readonly seek: MethodOf<{
        methodKind: "unary";
        input: typeof SeekRequestSchema;
        output: typeof SeekResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly consume: {
        readonly request: Codec<ConsumeCommand>;
        readonly response: Codec<ConsumeReport>;
        readonly path: string;
        readonly requestStream: boolean;
        readonly responseStream: boolean;
    };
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
    readonly deleteTopic: MethodOf<{
        methodKind: "unary";
        input: typeof DeleteTopicRequestSchema;
        output: typeof DeleteTopicResponseSchema;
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
    readonly status: MethodOf<{
        methodKind: "unary";
        input: typeof StatusRequestSchema;
        output: typeof StatusResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
};
declare const clusterMethods: {
    readonly describeCluster: MethodOf<{
        methodKind: "unary";
        input: typeof DescribeClusterRequestSchema;
        output: typeof DescribeClusterResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly handOver: MethodOf<{
        methodKind: "unary";
        input: typeof HandOverRequestSchema;
        output: typeof HandOverResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly removeMember: MethodOf<{
        methodKind: "unary";
        input: typeof RemoveMemberRequestSchema;
        output: typeof RemoveMemberResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly addMember: MethodOf<{
        methodKind: "unary";
        input: typeof AddMemberRequestSchema;
        output: typeof AddMemberResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly setMinInSync: MethodOf<{
        methodKind: "unary";
        input: typeof SetMinInSyncRequestSchema;
        output: typeof SetMinInSyncResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly recover: MethodOf<{
        methodKind: "unary";
        input: typeof RecoverRequestSchema;
        output: typeof RecoverResponseSchema;
    } & _bufbuild_protobuf.DescMethod>;
};
declare const legacyMethods: {
    readonly produce: MethodOf<{
        methodKind: "unary";
        input: typeof EventSchema;
        output: typeof EventSchema;
    } & _bufbuild_protobuf.DescMethod>;
    readonly consume: MethodOf<{
        methodKind: "bidi_streaming";
        input: typeof CursorSchema;
        output: typeof CursorSchema;
    } & _bufbuild_protobuf.DescMethod>;
};
export { type AppendOutcome, type ClusterMember, type ClusterStatus, type Codec, type ConsumeCommand, type ConsumeReport, type Method, type ReadMessage, type SentDelivery, type Settlement, type StreamedAppend, type StreamedReceipt, appendRequestSize, bucketFromMessage, bucketToMessage, clusterFromMessage, clusterMethods, clusterToMessage, codeOfStatus, consistencyFromMessage, consistencyToMessage, cursorFromMessage, cursorPositionFromMessage, cursorPositionToMessage, cursorToMessage, decodeError, detailsTrailer, durabilityFromMessage, durabilityToMessage, encodeErrorDetails, errorFromMessage, errorToMessage, eventFromMessage, eventLogMethods, eventToMessage, expectationFromMessage, expectationToMessage, fileDescriptors, goetheError, grpcStatus, grpcStatusOf, httpStatusOf, idOf, isErrorCode, legacyMethods, messageCodec, messages, nearestFromMessage, nearestToMessage, positionFromMessage, positionToMessage, progressFromMessage, progressToMessage, receiptFromMessage, receiptToMessage, retentionFromMessage, retentionToMessage, selectorFromMessage, selectorToMessage, topicFromMessage, topicToMessage, trimFromMessage, trimToMessage, verifyFromMessage, verifyToMessage };
