import { a8 as HistogramBucket, Y as Expectation, R as RunOptions, a9 as ConsumerBacklog, g as EventReference, u as ConflictingEvents, aa as ProjectionDescription, _ as Recurrence, o as Retention, ab as TransferProgress, ac as TransferResult } from "./api-BDzZlhjq.js";
export { n as AppendAllOptions, k as AppendConditions, m as AppendEntry, A as AppendOptions, B as BasicLogApi, a1 as BucketWidth, H as ByteSink, ad as ByteSinkWriter, c as CloseConsumerOptions, f as CommittedEvent, C as ConsumerApi, ae as ConsumerDescription, af as ConsumerLimit, ag as ConsumerLimitEach, d as ConsumerOptions, x as CursorApi, a7 as CursorDescription, e as CursorOptions, y as CursorPosition, z as CursorReadOptions, w as CursorsOptions, a0 as DeadLetterAction, ah as DelayedEvent, ai as DeleteTopicArgument, t as DeleteTopicOptions, D as Delivery, X as DescribeConsumerOptions, v as Durability, J as ErasureOptions, a as EventHandler, E as EventLogApi, aj as EventPlace, F as ExportOptions, O as FailedEvent, a6 as HistogramOptions, W as HistoryOptions, ak as HistoryResult, l as IdempotencyOptions, b as IdleOptions, G as ImportOptions, I as Interval, al as LimitDescription, am as LimitEachDescription, Q as NackOptions, N as NewEvent, h as Payload, V as PostponeOptions, Z as ProducerSequence, an as ProjectionError, p as ProjectionReport, M as ProjectionState, r as Receipt, K as RedactOptions, ao as RedactResult, $ as ReplayOptions, ap as ReplayResult, q as ReportOptions, aq as RunOutcome, ar as RunningEvent, S as ScheduleEntry, i as ScheduleOptions, j as ScheduledOptions, as as TopicDescription, L as TopicsOptions, T as TrimOptions, s as TrimResult, U as UnscheduleEntry, at as VerifyOptions, au as VerifyStep, a2 as WaitingEvent, a3 as bucketWidthOfText, a4 as intervalMs, a5 as intervalOfText } from "./api-BDzZlhjq.js";
import { W as ExactHistogram, X as ExportHeader } from "./unmoved-holds-DV0Rz_gP.js";
export { Y as CheckedRetry, Z as DeleteConditions, D as DeliveryShell, _ as DescribingLog, F as Finding, $ as HoldingLog, K as KnownRetentions, P as PGliteDatabase, a0 as RedactedTags, b as bad, c as checkDeleteOptions, d as checkPauseConsumer, e as checkRetryNow, g as erasing, h as exactHistogram, i as excuseHold, j as good, k as hasConditions, a1 as hasOtherLastEvent, a2 as hasScheduledEvents, a3 as heldTopicsMax, m as holdOfProjection, n as isBytes, o as isDate, p as isError, a4 as isFarFrom, a5 as isHeldTopic, q as isMap, s as isPGlite, t as isPromise, a6 as isSameDay, u as isSet, a7 as journalConsumers, a8 as longHeldBefore, a9 as lossOfMarks, x as onlyMarksPlace, z as pglitePool, A as plainTopicOf, aa as pointOfHeader, C as retentionsOf, I as seekByReads, J as setSilenceTimer, ab as shareEngineFacts, L as shareRetentions, ac as silenceStepMs, ad as statesOfLog, ae as unknownConsumerError, af as warnOfClockBehind, M as warnOfRedaction, ag as warnOfRemainingRuns, N as warnOfReusedSequence, O as warnOfUnmovedHolds, Q as warnOfWildcard, ah as warnOfWildcardRedaction, R as warnOfWildcardRetention, S as warnOfWildcardUnschedule, T as warning, U as watchTimes, ai as withLoss, V as withoutIndex } from "./unmoved-holds-DV0Rz_gP.js";
import { g as ReadOptions, i as EventReader, c as TopicSelector, L as LogEvent, a as EventAttributes, R as ReadTopics, A as AbortSignalLike, O as Occurrence } from "./read-api-CKI4iON8.js";
export { B as Bytes, C as Consistency, l as ConsistencyOptions, m as DeadLetterOrigin, D as DisposableReader, j as EventOf, E as EventQuery, b as EventQueryItem, h as EventShape, P as Position, e as PositionInput, n as Redaction, f as RuntimeAbortSignal, S as SeekOptions, o as onAbort, u as unlessAborted } from "./read-api-CKI4iON8.js";
import { b as Redactor, k as WorkAhead, C as CursorRecord, S as Span, l as RecordType, P as Point } from "./warn-DkIV1QTV.js";
export { B as BaseDelivery, m as CheckedHistory, D as DeliveryHolder, I as InheritedWork, n as PermanentError, o as RetryApi, R as RetryNowOptions, q as RetryNowResult, r as SequenceRange, a as SettlingAction, s as StoredReplays, u as StoredReport, v as StoredSpan, W as WarnOptions, x as WarningCode, y as barePoint, c as checkHistory, z as checkPoint, d as deliveryEndedError, e as emitWarning, A as excuse, E as interruptedIdsOf, F as interruptedQuery, G as isDelayed, H as isExcused, J as isFirstCheck, i as isPermanent, K as isPointText, N as isRedacted, f as isSilenced, p as pointOfId, g as pointOfText, O as silenceWarnings, t as textOfPoint, w as warn, h as warnOnce, j as warningText } from "./warn-DkIV1QTV.js";
import { T as TopicRecord } from "./fold-DwAuVOws.js";
export { E as EventListeners, L as Lineage, a as LogEventName, P as ProducerResults, S as SharedEventMap, b as beforeEdits, d as decide, e as endPoint, c as eventPoint, f as expireTopics, g as fold, h as hasOnlyEdits, i as includes, j as isUntold, l as lineageOf, m as mayReach, r as reachesLoss, k as runBatches } from "./fold-DwAuVOws.js";
import { z as CheckedRedaction, O as Output } from "./topics-options-DDDFI1FU.js";
export { A as AppendReceipt, C as CheckedCursor, a as CheckedRead, b as CursorShell, c as CursorTransport, d as CursorWrites, e as backoffMs, f as checkBoolean, B as checkConsistency, g as checkConsistencyOptions, h as checkCursors, i as checkErasureOptions, j as checkExport, k as checkImport, l as checkLimit, m as checkNumber, n as checkOptions, D as checkPageLimit, o as checkRead, p as checkRedact, q as checkSignal, r as checkTopics, s as describeValue, t as isCopyWithin, E as isOf, u as nameBytes, v as originOf, F as originalOf, G as originsOf, w as outputOf, x as rejectionAtCaller, H as topicsOf, y as withJson, I as withOriginOf } from "./topics-options-DDDFI1FU.js";
import { A as ArgumentError, G as GoetheError } from "./errors-DpqNbtks.js";
export { D as DamagedRange, a as GoetheErrorCode, d as GoetheErrorDetails, e as GoetheErrorOptions, S as SchemaIssue, b as abortedError, c as assert, f as closedError, g as copyOfError, h as damageError, i as damagedRangeOf, j as errorCodes, k as isGoetheError, t as topicNotFoundError, u as unreachable } from "./errors-DpqNbtks.js";
export { M as CheckedReport, C as CheckedSeek, N as absentQueriesMax, O as absentQueryMs, P as aloneMsMax, r as appendEntryFields, Q as appendEventsMax, s as appendOptionNames, R as attemptErrorsMax, u as busyKeysMax, b as bytesOfChanges, S as bytesOfPart, T as cacheBytesMaxDefault, c as checkAppend, d as checkAppendAll, v as checkInstance, U as checkNoAge, e as checkReport, f as checkRetention, w as checkRunScheduled, g as checkScheduleChanges, V as checkScheduleKey, h as checkScheduled, i as checkSeek, x as checkTime, y as checkTrim, W as clockBehindMsDefault, X as clockDoubtedMs, Y as clockStepMsMax, Z as closerOf, _ as closingCompactionMs, $ as closingErasureMs, a0 as countedEventsMax, a1 as countedLettersMax, a2 as cronPatternsMax, a3 as deadLetterPart, a4 as decisionAttemptsMaxDefault, a5 as decisionResendsMax, a6 as decisionTimeoutMsDefault, a7 as deletionNoteMs, a8 as dueRetryMs, l as encodeEvents, z as epochNamesMax, a9 as errorCausesMax, aa as errorStackMax, ab as errorTextMax, m as eventBytesMaxDefault, ac as eventBytesMaxLimit, A as exactTrim, B as formatDuration, D as futureTimeMsMax, E as handlerTimeoutMsDefault, ad as historySpansMax, ae as importedBlocksMax, af as inFlightEventsMax, ag as interruptedAttemptText, ah as keptSweepMs, F as labelBytesMax, ai as lagStepBytes, aj as letterOriginsMax, ak as limitCountMax, al as limitWindowMsMax, am as limitedValuesMax, an as listNameBytesMax, ao as listedLagStepsMax, ap as listedTopicBytesMax, aq as listedTopicsMax, ar as lowerVersionMs, as as metadataBytesMax, G as metadataDepthMax, at as nameBytesMax, au as noAckText, o as optionsToSchedule, av as priorityMax, aw as producerExpiryMs, H as producerResultsMax, ax as projectionInstanceIdMax, ay as projectionInstancesMax, az as projectionNameMax, aA as projectionSilenceMs, n as projectionStates, aB as projectionsMax, aC as queryItemsMax, aD as queryTermsMax, aE as queueBytesMaxDefault, aF as queueBytesPerPayload, aG as recentBytesMaxDefault, aH as recurringMetadataBytesMax, aI as redactReasonMax, aJ as replaysMax, I as reportedError, aK as reportedQueryMax, aL as reservedMsMax, aM as restoredPauseMs, aN as retentionIntervalMsDefault, aO as retriesMax, J as runAckTimeoutMsMin, aP as scheduleChangesMax, aQ as scheduleDelayMsMax, K as scheduleEntryFields, aR as scheduleEveryMsMin, aS as scheduleTimeMsMax, aT as scheduledBytes, aU as stackOfError, aV as tagsMax, q as textOfError, aW as waitingBytesMax, aX as waitingCountMax, aY as waitingPageBytesMax, aZ as workerReturnMs } from "./dead-letter-omS7wbTs.js";
import { C as Clock } from "./clock-CQl-z6gy.js";
export { d as dateOf, e as elapsedMsOf, n as nanoseconds, s as systemClock } from "./clock-CQl-z6gy.js";
export { nextTurn } from "./basics.js";
import { C as CheckedQuery } from "./event-query-CbioObqY.js";
export { Q as QueryTerms, T as Term, c as checkQuery, a as isMatch, i as itemsOf, q as queryOf, t as termsOf } from "./event-query-CbioObqY.js";
import { j as CheckedSelector, A as AppendPart, _ as KeyContent, $ as CheckedLimit, a0 as CheckedLimitEach, G as CursorName, i as CheckedConflict, c as CheckedTopics, W as WaitingName, b as CursorTopics, f as Block } from "./collect-events-C3s3jfFS.js";
export { a1 as AppendRequest, a2 as CheckedConsumer, g as CheckedPosition, e as CheckedSchedule, C as ConsumerSettings, a as CursorOwner, h as DeclaredHolds, I as InstanceOptions, a3 as LimitNumbers, a4 as OwnReplayOptions, a5 as PartKey, a6 as RetryDelays, R as RunningHandlers, S as ScheduleChanges, a7 as ackTimeoutMsDefault, a8 as allTopics, a9 as areAmong, aa as atMostBeyond, ab as beyondAllIds, ac as checkClose, ad as checkConsumerLimit, l as checkConsumerOptions, m as checkCursorTopics, K as checkDescribeConsumer, n as checkIdOrTime, ae as checkLimitEach, o as checkNack, af as checkNoTime, p as checkPosition, ag as checkPostpone, q as checkReadTopics, r as checkReplay, s as checkSelector, L as checkSetHold, M as checkSettle, ah as consumerOptionNames, P as cursorOwner, t as describeTopics, Q as hasLimit, T as isBefore, v as isOverSeveral, w as isTopicList, ai as listMark, x as nameOfPrefix, aj as readsTopic, z as replayConsumer, ak as retryDelayMs, U as selects, al as shareTopic, X as startOf, E as topicsArgument, F as topicsOfCursor, Z as withServerDefaults } from "./collect-events-C3s3jfFS.js";
export { A as AnyRange, a as ConsumerShell, C as CursorReadBounds, E as EventRange, H as HandlerOrder, b as OpenSource, c as RangeSource, d as Reader, R as ReaderBounds, h as RemovalFeed, g as consumerClosedError } from "./reader-DJqzhCXS.js";
import { L as LogFeature } from "./features--eTYX_To.js";
export { e as exportVersionOf } from "./features--eTYX_To.js";
interface Arrival {
    id: bigint;
    time: bigint;
}
interface StoredRetentionTime {
    aheadNs: bigint;
    since: bigint;
    arrivals: readonly Arrival[];
}
declare class BytePool {
    #private;
    bytes: Uint8Array<ArrayBuffer>;
    at: number;
    constructor(shares: boolean);
    reserve(bytesMax: number): void;
    take(end: number): Uint8Array;
}
declare function callListeners(call: () => unknown): void;
interface BucketGrid {
    readonly bucketMs: number;
    readonly calendar: "month" | "year" | "zone" | undefined;
    bucketStart(ms: number): number;
    bucketEnd(ms: number): number;
}
interface HistogramRange extends BucketGrid {
    readonly from: bigint;
    readonly to: bigint;
    readonly intervalNs: bigint;
}
interface HistogramSource {
    count(range: HistogramRange): Promise<HistogramBucket[]>;
    read(options: ReadOptions): EventReader;
}
declare function checkHistogram(topics: TopicSelector, { from, to, since, until, interval, timeZone }: ExactHistogram, indexIntervalMs: number): HistogramRange & {
    selector: CheckedSelector;
};
declare function countByIntervals(source: HistogramSource, range: HistogramRange): Promise<HistogramBucket[]>;
declare function countByRuns(source: HistogramSource, range: HistogramRange): Promise<HistogramBucket[]>;
declare const plainIdMin: bigint;
declare function unitMistake(id: bigint | undefined): ArgumentError | undefined;
declare function addKeys(parts: readonly AppendPart[]): void;
declare function contentOfTags(tags: readonly string[]): KeyContent & {
    count: number;
};
declare function isSameContent(first: KeyContent, next: KeyContent): boolean;
declare function sizeRefusal({ topic, payloads, changes }: AppendPart, eventBytesMax: number): GoetheError | undefined;
declare function unmetExpectation(topic: string, expect: Expectation, lastId: bigint, lastSequence: number): GoetheError;
declare function deletedSince(topic: string, after: bigint): GoetheError;
declare function conflictWith(appendedTo: string, event: Pick<LogEvent, "topic" | "type"> & {
    readonly id?: bigint;
}): GoetheError;
declare function keyConflict(topic: string, idempotencyKey: string): GoetheError;
declare function sequenceRefusal(topic: string, producerId: string, sequence: number, expected: number): GoetheError;
declare function unorderedParts(topic: string, producerId: string, sequence: number, before: number): GoetheError;
declare function partlyRepeated(): GoetheError;
declare function inFuture(topic: string, aheadNs: bigint): GoetheError;
declare const keyTagMarks: {
    readonly key: "\u0001";
    readonly shape: "\u0002";
    readonly digest: "\u0003";
};
declare const decisionFingerprint = "goethe:decide";
declare function storedAttributes(type: string | undefined, tags: readonly string[], metadataJson: string | undefined): EventAttributes;
declare function lastingKeyTags(attributes: EventAttributes | undefined): string[];
declare const batchLinkKey: unique symbol;
interface LinkedWorker {
    readonly clock: Clock;
    readonly ackTimeoutMs: number;
    readonly orderBy?: string | undefined;
    readonly settings?: {
        readonly maxInFlight: number;
        readonly maxAttempts?: number;
        readonly retryDelayMs?: number;
        readonly limit?: CheckedLimit | undefined;
        readonly limitEach?: CheckedLimitEach | undefined;
        readonly onWarning?: (text: string) => void;
    } | undefined;
    readonly topic?: string;
}
interface BatchLink {
    readonly concurrency: number;
    start(worker: LinkedWorker): void;
    stop(): void;
}
type LinkedOptions = RunOptions & {
    readonly [batchLinkKey]?: BatchLink;
};
interface LogReach {
    readonly lastId: bigint;
    readonly time: bigint | undefined;
}
declare class LiveEnd {
    #private;
    constructor(to: bigint, clock: Clock, findReach: () => Promise<LogReach>);
    isReached(lastId: bigint): boolean;
    watch(lastId: bigint, onReached: () => void): () => void;
}
declare const unwantedEventText = "No worker of the consumer has a query that matches it any more";
declare function noConsumerReason(consumer: string, topic: string): string;
declare function noWorkerReason(consumer: string, topics: string): string;
declare function otherTopicsReason(consumer: string, topics: string): string;
declare function heldFormatReason(consumer: string): string;
declare function refusedRetryError(topic: string, reason: string): GoetheError;
declare function forbiddenLetterError(): GoetheError;
declare function notesMovedBackError(topic: string): GoetheError;
interface BacklogJob {
    readonly topic: string;
    readonly id: bigint;
    readonly sequence: number;
    readonly value: string;
}
interface FoundBacklog {
    readonly waiting: readonly BacklogJob[];
    readonly isPartial: boolean;
    readonly running: readonly string[];
    readonly definitions: readonly CheckedLimitEach[];
}
declare function backlogOf(found: FoundBacklog, limit: number): ConsumerBacklog;
declare function startsAnewWarning(consumer: string, topics: string): string;
declare function startedTooLateWarning(consumer: string, topics: string): string;
declare function waitsForWorkersWarning(consumer: string, topics: string): string;
declare function narrowerHeirWarning(consumer: string, topics: string): string;
declare function oldHoldWarning(consumer: string, topics: string): string;
declare function permanentErrorWarning(consumer: string, topics: string): string;
declare function batchesPauseWarning(consumer?: string, topics?: string): string;
declare function limitDiffersWarning(name: string): string;
declare function limitEachDiffersWarning(consumer: string): string;
declare function tooManyValuesWarning(consumer: string): string;
declare function lostEventsWarning(consumer: string, topics: string, count: number): string;
declare function withFirstLossOnly(onWarning: (text: string) => void): (text: string) => void;
declare function fencedError(topics: string, consumer: string, what: string): GoetheError;
declare function takenOverError(topics: string, consumer: string): GoetheError;
declare function overtakenReadError({ topic, consumer }: CursorName, by: "read" | "move"): GoetheError;
declare function endedByOthersError(topics: string, consumer: string, how: "taken" | "deleted"): GoetheError;
declare function alreadyCommittedError(topics: string, consumer: string, position: EventReference, event: EventReference): GoetheError;
declare function eventNotFoundError(topics: string, { id, sequence }: EventReference, last: EventReference): GoetheError;
declare function checkConflict(topic: string, conflict: ConflictingEvents): CheckedConflict;
interface WaitingTime {
    readonly atMs: number;
    readonly order: number;
}
declare function waitingName(topic: string, key: string): string;
declare function partsOfName(name: string): {
    topic: string;
    key: string;
};
declare function positionOf(name: string, { atMs, order }: WaitingTime): string;
declare function isWaitingPosition(value: unknown): boolean;
declare function timeOfPosition(position: string): WaitingTime;
declare function nameOfPosition(position: string): string;
declare const goneMessage = "The event is redacted or removed, so the log keeps no message about it";
declare function listedTopics(selector: CheckedTopics): ReadTopics;
type Named = Pick<ProjectionDescription, "name" | "topics">;
declare function byNameAndTopics(one: Named, other: Named): number;
declare const reportConsumerPrefix = ".projection/";
declare function reportConsumer(topics: ReadTopics, name: string): string;
declare function tooManyProjections(): GoetheError;
declare class ReportTurns {
    #private;
    run(key: string, signal: AbortSignalLike | undefined, task: () => Promise<void>): Promise<void>;
}
declare function textOfCondition(unless: ConflictingEvents): string;
declare function conditionOfText(json: string): ConflictingEvents;
declare class Calendar {
    #private;
    next(recurrence: Recurrence, afterMs: number, startMs?: number): number | undefined;
    last(recurrence: Recurrence, untilMs: number, startMs: number): number;
}
declare function ruleOf({ cron, timeZone, everyMs }: Recurrence): string;
interface RecurringEvent {
    readonly atMs: number;
    readonly attributes: EventAttributes | undefined;
    readonly recurrence?: Recurrence | undefined;
}
interface DueOccurrence {
    readonly attributes: EventAttributes;
    readonly nextMs: number | undefined;
}
type FirstTimes = ReadonlyMap<string, number> | undefined;
declare function checkRecurring(calendar: Calendar, parts: readonly AppendPart[], now: () => bigint): FirstTimes;
declare function occurrenceOf(calendar: Calendar, name: string, { atMs, attributes, recurrence }: RecurringEvent, untilMs: number): DueOccurrence;
declare function timesOfOccurrence(calendar: Calendar, { topic, key }: WaitingName, recurrence: Recurrence, atMs: number, untilMs: number): {
    occurrence: Occurrence;
    nextMs: number | undefined;
};
declare function redactorOfMatches(topics: TopicSelector, { query, reason, keepTags }: CheckedRedaction, throughId: bigint, now: bigint): Redactor;
declare function redactorOfLetters(topic: string, throughId: bigint, now: bigint): Redactor;
declare function hasOpenReplays(topic: string, consumer: string): GoetheError;
interface RetentionTimeOptions {
    readonly clock: Clock;
    readonly retentionNow: () => bigint;
    readonly trustClock: boolean;
}
declare class RetentionTime {
    #private;
    constructor({ clock, retentionNow, trustClock }: RetentionTimeOptions, stored: StoredRetentionTime | undefined);
    begin(lastId: bigint): void;
    now(): bigint;
    get aheadMs(): number;
    confirm(): void;
    arrived(lastId: bigint): void;
    idOfAge(ageMs: number): bigint;
    takeChange(): StoredRetentionTime | undefined;
}
declare class HashedQuery {
    #private;
    readonly text: string;
    constructor(text: string);
    static of(query: CheckedQuery | undefined): HashedQuery;
    get hash(): string;
    get wider(): CheckedQuery | undefined;
    matches(labels: EventAttributes): boolean;
    isWithin(others: readonly HashedQuery[]): boolean;
}
declare function reportedQuery(text: string): string;
interface Spanned {
    readonly ahead: WorkAhead;
    readonly selector: CheckedTopics;
    readonly firstId: bigint;
    placeOf(event: LogEvent): bigint;
    isOwn(event: LogEvent): boolean;
}
declare function spannedOf({ name, selector }: CursorTopics, consumer: string, { id, ahead, replays, queries }: CursorRecord): Generator<Spanned>;
declare function encodeCursor(topics: string, record: CursorRecord, mayHaveBits?: boolean): Uint8Array;
declare function decodeCursor(topics: string, bytes: Uint8Array): CursorRecord;
declare function newCursor(topics: string): CursorRecord;
interface WaitingContent {
    readonly payload: Uint8Array;
    readonly attributes: EventAttributes | undefined;
    readonly unless: ConflictingEvents | undefined;
    readonly recurrence?: Recurrence | undefined;
}
interface WaitingRecord extends WaitingTime, WaitingContent {
}
declare function encodeWaiting(pool: BytePool, { atMs, order }: WaitingTime, { payload, attributes, unless, recurrence }: WaitingContent): Uint8Array;
declare function decodeWaiting(bytes: Uint8Array): WaitingRecord;
interface Deletion {
    readonly topic: string;
    readonly lastId: bigint;
    readonly atId: bigint;
}
declare class ExportWriter {
    #private;
    events: number;
    bytes: number;
    constructor(output: Output);
    header(header: ExportHeader & {
        spans: readonly Span[];
    }): Promise<void>;
    topic(topic: string, record: TopicRecord, heldId: bigint | undefined): Promise<void>;
    redacted(blocks: readonly Block[]): Promise<void>;
    eraseTrimmed(): Promise<void>;
    deletions(deletions: readonly Deletion[]): Promise<void>;
    earlyRetention(topic: string, retention: Retention): Promise<void>;
    commit(id: bigint, blocks: readonly Block[]): Promise<void>;
    record(type: RecordType, topic: string, name: string, value: Uint8Array): Promise<void>;
    hash(bytes: Uint8Array): void;
    end(lastId: bigint): Promise<void>;
}
interface ExportedTopic {
    readonly record: TopicRecord;
    readonly heldId: bigint | undefined;
}
type ExportPart = {
    type: "header";
    header: ExportHeader;
    features: readonly LogFeature[];
} | ({
    type: "topic";
    topic: string;
} & ExportedTopic) | {
    type: "commit";
    id: bigint;
    blocks: readonly Block[];
} | {
    type: "deletions";
    deletions: readonly Deletion[];
} | {
    type: "retention";
    topic: string;
    retention: Retention | null;
} | {
    type: RecordType;
    topic: string;
    name: string;
    bytes: Uint8Array;
} | {
    type: "end";
    lastId: bigint;
};
declare function readExport(source: AsyncIterable<Uint8Array>): AsyncGenerator<ExportPart>;
declare function readingExport<Result>(decode: () => Result): Result;
declare const lackingTopicsMax = 1000;
declare function checkFollows({ logId, after }: ExportHeader, imported: {
    readonly logId: string;
    readonly throughId: bigint;
} | undefined, lastId: bigint): void;
declare function importResult(header: ExportHeader, progress: TransferProgress, lackingTopics: string[]): TransferResult;
declare function divergedExportError(since: string): GoetheError;
declare function runningImportError(): GoetheError;
declare function ownChangesError(): GoetheError;
declare function otherHistoryError(theirs: Point, point: Point): GoetheError;
declare function topicRefusal(topic: string, reason: string): GoetheError;
declare function noteNewHold(log: object, topics: string, consumer: string, now: bigint): void;
export { AbortSignalLike, AppendPart, ArgumentError, Block, BytePool, Calendar, CheckedConflict, CheckedLimit, CheckedLimitEach, CheckedQuery, CheckedRedaction, CheckedSelector, CheckedTopics, Clock, ConflictingEvents, ConsumerBacklog, CursorRecord, CursorTopics, EventAttributes, EventReader, EventReference, ExactHistogram, Expectation, ExportHeader, ExportWriter, GoetheError, HashedQuery, HistogramBucket, KeyContent, LiveEnd, LogEvent, LogFeature, Occurrence, Output, Point, ProjectionDescription, ReadOptions, ReadTopics, RecordType, Recurrence, Redactor, ReportTurns, Retention, RetentionTime, RunOptions, Span, TopicSelector, TransferProgress, TransferResult, WaitingName, addKeys, alreadyCommittedError, backlogOf, batchLinkKey, batchesPauseWarning, byNameAndTopics, callListeners, checkConflict, checkFollows, checkHistogram, checkRecurring, conditionOfText, conflictWith, contentOfTags, countByIntervals, countByRuns, decisionFingerprint, decodeCursor, decodeWaiting, deletedSince, divergedExportError, encodeCursor, encodeWaiting, endedByOthersError, eventNotFoundError, fencedError, forbiddenLetterError, goneMessage, hasOpenReplays, heldFormatReason, importResult, inFuture, isSameContent, isWaitingPosition, keyConflict, keyTagMarks, lackingTopicsMax, lastingKeyTags, limitDiffersWarning, limitEachDiffersWarning, listedTopics, lostEventsWarning, nameOfPosition, narrowerHeirWarning, newCursor, noConsumerReason, noWorkerReason, noteNewHold, notesMovedBackError, occurrenceOf, oldHoldWarning, otherHistoryError, otherTopicsReason, overtakenReadError, ownChangesError, partlyRepeated, partsOfName, permanentErrorWarning, plainIdMin, positionOf, readExport, readingExport, redactorOfLetters, redactorOfMatches, refusedRetryError, reportConsumer, reportConsumerPrefix, reportedQuery, ruleOf, runningImportError, sequenceRefusal, sizeRefusal, spannedOf, startedTooLateWarning, startsAnewWarning, storedAttributes, takenOverError, textOfCondition, timeOfPosition, timesOfOccurrence, tooManyProjections, tooManyValuesWarning, topicRefusal, unitMistake, unmetExpectation, unorderedParts, unwantedEventText, waitingName, waitsForWorkersWarning, withFirstLossOnly };
export type { BacklogJob, Deletion, DueOccurrence, ExportPart, ExportedTopic, FirstTimes, FoundBacklog, HistogramRange, HistogramSource, LinkedOptions, LogReach, Spanned, StoredRetentionTime, WaitingContent, WaitingTime };
