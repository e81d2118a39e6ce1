export { B as BasicLogApi, E as EventLogApi } from "./api-By5Ns9AF.js";
import { H as Expectation, X as ConsumerBacklog, u as EventReference, w as ConflictingEvents, n as CursorDescription, o as ProjectionDescription, x as Recurrence, C as Clock } from "./clock-FYc2PPrx.js";
export { b as AppendAllOptions, z as AppendConditions, a as AppendEntry, A as AppendOptions, t as CloseConsumerOptions, h as ConsumerApi, l as ConsumerDescription, Y as ConsumerLimit, Z as ConsumerLimitEach, g as ConsumerOptions, f as CursorApi, e as CursorOptions, L as CursorPosition, M as CursorReadOptions, m as CursorsOptions, D as DeadLetterAction, _ as DelayedEvent, r as Delivery, k as DescribeConsumerOptions, K as Durability, E as EventHandler, Q as FailedEvent, B as IdempotencyOptions, I as IdleOptions, $ as LimitDescription, a0 as LimitEachDescription, F as NackOptions, N as NewEvent, P as Payload, G as PostponeOptions, J as ProducerSequence, a1 as ProjectionError, p as ProjectionReport, O as ProjectionState, R as Receipt, i as ReplayOptions, j as ReplayResult, q as ReportOptions, s as RunOptions, d as RunOutcome, a2 as RunningEvent, y as ScheduleEntry, S as ScheduleOptions, c as ScheduledOptions, U as UnscheduleEntry, T as dateOf, V as elapsedMsOf, W as nanoseconds, a3 as systemClock } from "./clock-FYc2PPrx.js";
export { H as HistoryOptions, a as HistoryResult } from "./history-api-Ba1ZxIZ1.js";
import { T as TopicSelector, i as ArgumentError, L as LogEvent, G as GoetheError, e as EventAttributes, R as ReadTopics, A as AbortSignalLike, O as Occurrence } from "./errors-kJeBFqHA.js";
export { j as Consistency, C as ConsistencyOptions, m as DamagedRange, D as DeadLetterOrigin, c as EventOf, d as EventQuery, f as EventQueryItem, b as EventReader, E as EventShape, g as GoetheErrorCode, n as GoetheErrorDetails, p as GoetheErrorOptions, P as Position, a as ReadOptions, q as Redaction, h as RuntimeAbortSignal, S as SeekOptions, k as abortedError, l as assert, r as closedError, s as copyOfError, t as damageError, v as damagedRangeOf, w as errorCodes, x as isGoetheError, o as onAbort, y as topicNotFoundError, z as unlessAborted, u as unreachable } from "./errors-kJeBFqHA.js";
import { R as Redactor, T as TopicRecord } from "./fold-Dq5pmHqI.js";
export { L as Lineage, P as ProducerResults, S as SharedEventMap, b as beforeEdits, d as decide, e as endPoint, a as eventPoint, f as fold, h as hasOnlyEdits, i as includes, c as isRedacted, g as isUntold, l as lineageOf, m as mayReach, r as reachesLoss } from "./fold-Dq5pmHqI.js";
import { H as HistogramOptions, o as TransferProgress, i as TransferResult } from "./waiting-event-CTdWB4t0.js";
export { k as BucketWidth, B as ByteSink, p as ByteSinkWriter, E as ErasureOptions, q as EventPlace, h as ExportOptions, b as HistogramBucket, I as ImportOptions, j as Interval, R as RedactOptions, e as RedactResult, f as Retention, a as TopicDescription, T as TopicsOptions, c as TrimOptions, d as TrimResult, V as VerifyOptions, g as VerifyStep, W as WaitingEvent, l as bucketWidthOfText, m as intervalMs, n as intervalOfText } from "./waiting-event-CTdWB4t0.js";
import { D as CheckedRedaction, O as Output } from "./topics-options-_uRb33UM.js";
export { A as AppendReceipt, C as CheckedCursor, a as CheckedRead, b as CursorShell, c as CursorTransport, d as CursorWrites, e as backoffMs, f as checkBoolean, E as checkConsistency, g as checkConsistencyOptions, h as checkCursors, i as checkErasureOptions, j as checkExport, k as checkImport, l as checkLimit, m as checkNumber, n as checkOptions, F as checkPageLimit, o as checkRead, p as checkRedact, q as checkRetention, r as checkSeek, s as checkSignal, t as checkTopics, G as checkTrim, u as describeValue, v as isCopyWithin, H as isOf, w as nameBytes, x as originOf, I as originalOf, J as originsOf, y as outputOf, z as rejectionAtCaller, K as topicsOf, B as withJson, L as withOriginOf } from "./topics-options-_uRb33UM.js";
export { C as CheckedReport, D as absentQueriesMax, E as absentQueryMs, a as appendEntryFields, F as appendEventsMax, b as appendOptionNames, G as attemptErrorsMax, c as busyKeysMax, j as bytesOfChanges, H as bytesOfPart, I as cacheBytesMaxDefault, k as checkAppend, m as checkAppendAll, d as checkInstance, n as checkReport, e as checkRunScheduled, o as checkScheduleChanges, J as checkScheduleKey, p as checkScheduled, K as clockBehindMsDefault, L as clockDoubtedMs, M as clockStepMsMax, N as closingCompactionMs, O as closingErasureMs, P as countedEventsMax, Q as countedLettersMax, R as cronPatternsMax, S as deadLetterPart, T as decisionAttemptsMaxDefault, U as decisionResendsMax, V as decisionTimeoutMsDefault, W as deletionNoteMs, X as dueRetryMs, u as encodeEvents, f as epochNamesMax, Y as errorCausesMax, Z as errorStackMax, _ as errorTextMax, v as eventBytesMaxDefault, $ as eventBytesMaxLimit, g as formatDuration, a0 as futureTimeMsMax, a1 as handlerTimeoutMsDefault, a2 as historySpansMax, a3 as importedBlocksMax, a4 as inFlightEventsMax, a5 as interruptedAttemptText, a6 as keptSweepMs, l as labelBytesMax, a7 as lagStepBytes, a8 as letterOriginsMax, a9 as limitCountMax, aa as limitWindowMsMax, ab as limitedValuesMax, ac as listNameBytesMax, ad as listedLagStepsMax, ae as listedTopicBytesMax, af as listedTopicsMax, ag as lowerVersionMs, ah as metadataBytesMax, ai as metadataDepthMax, aj as nameBytesMax, ak as noAckText, x as optionsToSchedule, al as priorityMax, am as producerExpiryMs, an as producerResultsMax, ao as projectionInstanceIdMax, ap as projectionInstancesMax, aq as projectionNameMax, ar as projectionSilenceMs, z as projectionStates, as as projectionsMax, at as queryItemsMax, au as queryTermsMax, av as queueBytesMaxDefault, aw as queueBytesPerPayload, ax as recentBytesMaxDefault, ay as recurringMetadataBytesMax, az as redactReasonMax, aA as replaysMax, r as reportedError, aB as reportedQueryMax, aC as reservedMsMax, aD as restoredPauseMs, aE as retentionIntervalMsDefault, aF as retriesMax, h as runAckTimeoutMsMin, aG as scheduleChangesMax, aH as scheduleDelayMsMax, s as scheduleEntryFields, aI as scheduleEveryMsMin, aJ as scheduleTimeMsMax, aK as scheduledBytes, aL as stackOfError, aM as tagsMax, B as textOfError, aN as waitingBytesMax, aO as waitingCountMax, aP as waitingPageBytesMax, aQ as workerReturnMs } from "./dead-letter-BRc8dcho.js";
import { a as ExportHeader } from "./pglite-pool-CxEm9TVY.js";
export { D as DeliveryShell, F as Finding, P as PGliteDatabase, b as bad, c as checkPauseConsumer, e as erasing, g as good, i as isPGlite, l as lossOfMarks, n as nextTurn, p as pglitePool, d as pointOfHeader, s as setSilenceTimer, f as silenceStepMs, j as statesOfLog, u as unknownConsumerError, w as warning, k as withLoss } from "./pglite-pool-CxEm9TVY.js";
import { C as CheckedQuery } from "./event-query-CUAJK4E4.js";
export { Q as QueryTerms, T as Term, c as checkQuery, a as isMatch, i as itemsOf, q as queryOf, t as termsOf } from "./event-query-CUAJK4E4.js";
import { n as CheckedSelector, A as AppendPart, O as KeyContent, P as CheckedLimitEach, m as CheckedConflict, b as CheckedTopics, W as WaitingName, a as CursorTopics, d as Block } from "./collect-events-Bs0EddWX.js";
export { Q as AppendRequest, T as CheckedConsumer, U as CheckedLimit, l as CheckedPosition, c as CheckedSchedule, C as ConsumerSettings, I as InstanceOptions, V as LimitNumbers, X as OwnReplayOptions, Y as PartKey, Z as RetryDelays, R as RunningHandlers, S as ScheduleChanges, _ as ackTimeoutMsDefault, $ as allTopics, a0 as areAmong, a1 as atMostBeyond, a2 as beyondAllIds, a3 as checkClose, a4 as checkConsumerLimit, p as checkConsumerOptions, q as checkCursorTopics, e as checkDescribeConsumer, r as checkIdOrTime, a5 as checkLimitEach, t as checkNack, a6 as checkNoTime, u as checkPosition, a7 as checkPostpone, v as checkReadTopics, x as checkReplay, y as checkSelector, f as checkSettle, a8 as consumerOptionNames, z as describeTopics, i as hasLimit, j as isBefore, F as isOverSeveral, G as isTopicList, a9 as listMark, J as nameOfPrefix, aa as readsTopic, L as replayConsumer, ab as retryDelayMs, ac as selects, ad as shareTopic, k as startOf, M as topicsArgument, N as topicsOfCursor } from "./collect-events-Bs0EddWX.js";
import { W as WorkAhead, C as CursorRecord, S as Span, R as RecordType, P as Point } from "./permanent-error-Cu3WT1K8.js";
export { B as BaseDelivery, e as CheckedHistory, D as DeliveryHolder, I as InheritedWork, f as PermanentError, g as SequenceRange, a as SettlingAction, h as StoredReplays, j as StoredReport, k as StoredSpan, l as barePoint, c as checkHistory, m as checkPoint, d as deliveryEndedError, n as interruptedIdsOf, o as interruptedQuery, q as isDelayed, i as isPermanent, r as isPointText, p as pointOfId, b as pointOfText, t as textOfPoint } from "./permanent-error-Cu3WT1K8.js";
export { A as AnyRange, C as ConsumerShell, E as EventRange, H as HandlerOrder, a as OpenSource, b as RangeSource, c as Reader, R as ReaderBounds, g as RemovalFeed, f as consumerClosedError } from "./reader-4k4XRjvK.js";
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
interface HistogramRange {
    from: bigint;
    to: bigint;
    intervalNs: bigint;
    bucketMs: number;
    bucketStart(ms: number): number;
}
declare function checkHistogram(topics: TopicSelector, options: HistogramOptions, indexIntervalMs: number): HistogramRange & {
    selector: CheckedSelector;
};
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
declare function permanentErrorWarning(consumer: string, topics: string): string;
declare function limitDiffersWarning(name: string): string;
declare function limitEachDiffersWarning(consumer: string): string;
declare function tooManyValuesWarning(consumer: string): string;
declare function warnOnce(onWarning?: (message: string) => void): (message: string) => void;
declare function fencedError(topics: string, consumer: string, what: string): GoetheError;
declare function takenOverError(topics: string, consumer: string): GoetheError;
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
declare function onlyMarksPlace({ consumer, hold, }: Pick<CursorDescription, "consumer" | "hold">): boolean;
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
export { AbortSignalLike, AppendPart, ArgumentError, Block, BytePool, Calendar, CheckedConflict, CheckedLimitEach, CheckedQuery, CheckedRedaction, CheckedSelector, CheckedTopics, Clock, ConflictingEvents, ConsumerBacklog, CursorDescription, CursorRecord, CursorTopics, EventAttributes, EventReference, Expectation, ExportHeader, ExportWriter, GoetheError, HashedQuery, HistogramOptions, KeyContent, LogEvent, LogFeature, Occurrence, Output, Point, ProjectionDescription, ReadTopics, RecordType, Recurrence, Redactor, ReportTurns, RetentionTime, Span, TopicSelector, TransferProgress, TransferResult, WaitingName, addKeys, alreadyCommittedError, backlogOf, byNameAndTopics, callListeners, checkConflict, checkFollows, checkHistogram, checkRecurring, conditionOfText, conflictWith, contentOfTags, decisionFingerprint, decodeCursor, decodeWaiting, deletedSince, divergedExportError, encodeCursor, encodeWaiting, endedByOthersError, eventNotFoundError, fencedError, forbiddenLetterError, goneMessage, hasOpenReplays, heldFormatReason, importResult, inFuture, isSameContent, isWaitingPosition, keyConflict, keyTagMarks, lackingTopicsMax, lastingKeyTags, limitDiffersWarning, limitEachDiffersWarning, listedTopics, nameOfPosition, narrowerHeirWarning, newCursor, noConsumerReason, noWorkerReason, notesMovedBackError, occurrenceOf, onlyMarksPlace, otherHistoryError, otherTopicsReason, ownChangesError, partlyRepeated, partsOfName, permanentErrorWarning, plainIdMin, positionOf, readExport, readingExport, redactorOfLetters, redactorOfMatches, refusedRetryError, reportConsumer, reportConsumerPrefix, reportedQuery, ruleOf, runningImportError, sequenceRefusal, sizeRefusal, spannedOf, startedTooLateWarning, startsAnewWarning, storedAttributes, takenOverError, textOfCondition, timeOfPosition, timesOfOccurrence, tooManyProjections, tooManyValuesWarning, topicRefusal, unitMistake, unmetExpectation, unorderedParts, unwantedEventText, waitingName, waitsForWorkersWarning, warnOnce };
export type { BacklogJob, Deletion, DueOccurrence, ExportPart, ExportedTopic, FirstTimes, FoundBacklog, HistogramRange, Spanned, StoredRetentionTime, WaitingContent, WaitingTime };
