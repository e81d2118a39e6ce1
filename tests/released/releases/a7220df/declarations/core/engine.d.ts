import { a4 as HistogramOptions, O as Expectation, a5 as ConsumerBacklog, f as EventReference, r as ConflictingEvents, a6 as CursorDescription, a7 as ProjectionDescription, V as Recurrence, q as Retention, a8 as TransferProgress, a9 as TransferResult } from "./api-D2jy3ORH.js";
export { m as AppendAllOptions, j as AppendConditions, l as AppendEntry, A as AppendOptions, B as BasicLogApi, $ as BucketWidth, F as ByteSink, aa as ByteSinkWriter, c as CloseConsumerOptions, C as ConsumerApi, ab as ConsumerDescription, ac as ConsumerLimit, ad as ConsumerLimitEach, d as ConsumerOptions, v as CursorApi, e as CursorOptions, w as CursorPosition, x as CursorReadOptions, u as CursorsOptions, X as DeadLetterAction, ae as DelayedEvent, D as Delivery, L as DescribeConsumerOptions, t as Durability, G as ErasureOptions, a as EventHandler, E as EventLogApi, af as EventPlace, y as ExportOptions, Z as FailedEvent, ag as HistogramBucket, _ as HistoryOptions, ah as HistoryResult, k as IdempotencyOptions, b as IdleOptions, z as ImportOptions, I as Interval, ai as LimitDescription, aj as LimitEachDescription, K as NackOptions, N as NewEvent, g as Payload, M as PostponeOptions, Q as ProducerSequence, ak as ProjectionError, n as ProjectionReport, Y as ProjectionState, p as Receipt, s as RedactOptions, al as RedactResult, W as ReplayOptions, am as ReplayResult, o as ReportOptions, R as RunOptions, an as RunOutcome, ao as RunningEvent, S as ScheduleEntry, h as ScheduleOptions, i as ScheduledOptions, ap as TopicDescription, J as TopicsOptions, H as TrimOptions, T as TrimResult, U as UnscheduleEntry, aq as VerifyOptions, ar as VerifyStep, a0 as WaitingEvent, a1 as bucketWidthOfText, a2 as intervalMs, a3 as intervalOfText } from "./api-D2jy3ORH.js";
import { T as TopicSelector, L as LogEvent, a as EventAttributes, c as ReadTopics, A as AbortSignalLike, O as Occurrence } from "./read-api-Dcwz4nVd.js";
export { B as Bytes, h as Consistency, C as ConsistencyOptions, D as DeadLetterOrigin, g as EventOf, E as EventQuery, b as EventQueryItem, d as EventReader, f as EventShape, P as Position, R as ReadOptions, i as Redaction, e as RuntimeAbortSignal, S as SeekOptions, o as onAbort, u as unlessAborted } from "./read-api-Dcwz4nVd.js";
import { T as TopicRecord } from "./fold-B6q78kvX.js";
export { L as Lineage, P as ProducerResults, S as SharedEventMap, b as beforeEdits, d as decide, e as endPoint, a as eventPoint, f as fold, h as hasOnlyEdits, i as includes, c as isUntold, l as lineageOf, m as mayReach, r as reachesLoss } from "./fold-B6q78kvX.js";
import { D as CheckedRedaction, O as Output } from "./topics-options-BC-PWU7D.js";
export { A as AppendReceipt, C as CheckedCursor, a as CheckedRead, b as CursorShell, c as CursorTransport, d as CursorWrites, e as backoffMs, f as checkBoolean, E as checkConsistency, g as checkConsistencyOptions, h as checkCursors, i as checkErasureOptions, j as checkExport, k as checkImport, l as checkLimit, m as checkNumber, n as checkOptions, F as checkPageLimit, o as checkRead, p as checkRedact, q as checkRetention, r as checkSeek, s as checkSignal, t as checkTopics, G as checkTrim, u as describeValue, v as isCopyWithin, H as isOf, w as nameBytes, x as originOf, I as originalOf, J as originsOf, y as outputOf, z as rejectionAtCaller, K as topicsOf, B as withJson, L as withOriginOf } from "./topics-options-BC-PWU7D.js";
import { A as ArgumentError, G as GoetheError } from "./errors-9pRGjbFD.js";
export { D as DamagedRange, a as GoetheErrorCode, d as GoetheErrorDetails, e as GoetheErrorOptions, b as abortedError, c as assert, f as closedError, g as copyOfError, h as damageError, i as damagedRangeOf, j as errorCodes, k as isGoetheError, t as topicNotFoundError, u as unreachable } from "./errors-9pRGjbFD.js";
export { C as CheckedReport, D as absentQueriesMax, E as absentQueryMs, a as appendEntryFields, F as appendEventsMax, b as appendOptionNames, G as attemptErrorsMax, c as busyKeysMax, j as bytesOfChanges, H as bytesOfPart, I as cacheBytesMaxDefault, k as checkAppend, m as checkAppendAll, d as checkInstance, n as checkReport, e as checkRunScheduled, o as checkScheduleChanges, J as checkScheduleKey, p as checkScheduled, K as clockBehindMsDefault, L as clockDoubtedMs, M as clockStepMsMax, N as closingCompactionMs, O as closingErasureMs, P as countedEventsMax, Q as countedLettersMax, R as cronPatternsMax, S as deadLetterPart, T as decisionAttemptsMaxDefault, U as decisionResendsMax, V as decisionTimeoutMsDefault, W as deletionNoteMs, X as dueRetryMs, u as encodeEvents, f as epochNamesMax, Y as errorCausesMax, Z as errorStackMax, _ as errorTextMax, v as eventBytesMaxDefault, $ as eventBytesMaxLimit, g as formatDuration, a0 as futureTimeMsMax, a1 as handlerTimeoutMsDefault, a2 as historySpansMax, a3 as importedBlocksMax, a4 as inFlightEventsMax, a5 as interruptedAttemptText, a6 as keptSweepMs, l as labelBytesMax, a7 as lagStepBytes, a8 as letterOriginsMax, a9 as limitCountMax, aa as limitWindowMsMax, ab as limitedValuesMax, ac as listNameBytesMax, ad as listedLagStepsMax, ae as listedTopicBytesMax, af as listedTopicsMax, ag as lowerVersionMs, ah as metadataBytesMax, ai as metadataDepthMax, aj as nameBytesMax, ak as noAckText, x as optionsToSchedule, al as priorityMax, am as producerExpiryMs, an as producerResultsMax, ao as projectionInstanceIdMax, ap as projectionInstancesMax, aq as projectionNameMax, ar as projectionSilenceMs, z as projectionStates, as as projectionsMax, at as queryItemsMax, au as queryTermsMax, av as queueBytesMaxDefault, aw as queueBytesPerPayload, ax as recentBytesMaxDefault, ay as recurringMetadataBytesMax, az as redactReasonMax, aA as replaysMax, r as reportedError, aB as reportedQueryMax, aC as reservedMsMax, aD as restoredPauseMs, aE as retentionIntervalMsDefault, aF as retriesMax, h as runAckTimeoutMsMin, aG as scheduleChangesMax, aH as scheduleDelayMsMax, s as scheduleEntryFields, aI as scheduleEveryMsMin, aJ as scheduleTimeMsMax, aK as scheduledBytes, aL as stackOfError, aM as tagsMax, B as textOfError, aN as waitingBytesMax, aO as waitingCountMax, aP as waitingPageBytesMax, aQ as workerReturnMs } from "./dead-letter-AKFiYUzn.js";
import { C as Clock } from "./clock-C8UYWNcJ.js";
export { d as dateOf, e as elapsedMsOf, n as nanoseconds, s as systemClock } from "./clock-C8UYWNcJ.js";
import { v as ExportHeader } from "./remaining-runs-SfvUx9ej.js";
export { D as DeliveryShell, F as Finding, K as KnownRetentions, P as PGliteDatabase, R as RedactedTags, b as bad, c as checkPauseConsumer, e as erasing, g as good, i as isBytes, a as isDate, d as isError, f as isMap, j as isPGlite, k as isPromise, l as isSet, x as lossOfMarks, p as pglitePool, y as pointOfHeader, r as retentionsOf, s as setSilenceTimer, t as shareRetentions, z as silenceStepMs, A as statesOfLog, B as unknownConsumerError, w as warnOfRedaction, C as warnOfRemainingRuns, u as warning, G as withLoss } from "./remaining-runs-SfvUx9ej.js";
export { nextTurn } from "./basics.js";
import { C as CheckedQuery } from "./event-query-KELxsH4S.js";
export { Q as QueryTerms, T as Term, c as checkQuery, a as isMatch, i as itemsOf, q as queryOf, t as termsOf } from "./event-query-KELxsH4S.js";
import { t as CheckedSelector, A as AppendPart, V as KeyContent, X as CheckedLimitEach, r as CheckedConflict, b as CheckedTopics, W as WaitingName, a as CursorTopics, e as Block } from "./collect-events-Bj2XNwhI.js";
export { Y as AppendRequest, Z as CheckedConsumer, _ as CheckedLimit, q as CheckedPosition, d as CheckedSchedule, C as ConsumerSettings, f as DeclaredHolds, D as DescribingLog, I as InstanceOptions, $ as LimitNumbers, a0 as OwnReplayOptions, a1 as PartKey, a2 as RetryDelays, R as RunningHandlers, S as ScheduleChanges, a3 as ackTimeoutMsDefault, a4 as allTopics, a5 as areAmong, a6 as atMostBeyond, a7 as beyondAllIds, a8 as checkClose, a9 as checkConsumerLimit, v as checkConsumerOptions, x as checkCursorTopics, g as checkDescribeConsumer, y as checkIdOrTime, aa as checkLimitEach, z as checkNack, ab as checkNoTime, E as checkPosition, ac as checkPostpone, F as checkReadTopics, G as checkReplay, J as checkSelector, h as checkSetHold, i as checkSettle, ad as consumerOptionNames, K as describeTopics, l as hasLimit, m as isBefore, M as isOverSeveral, N as isTopicList, ae as listMark, O as nameOfPrefix, af as readsTopic, Q as replayConsumer, ag as retryDelayMs, ah as selects, ai as shareTopic, n as startOf, T as topicsArgument, U as topicsOfCursor, o as warnOfWildcard, p as warnOfWildcardRetention } from "./collect-events-Bj2XNwhI.js";
import { R as Redactor, W as WorkAhead, C as CursorRecord, S as Span, j as RecordType, P as Point } from "./warn-DtOGk2aJ.js";
export { B as BaseDelivery, k as CheckedHistory, D as DeliveryHolder, I as InheritedWork, l as PermanentError, m as SequenceRange, a as SettlingAction, n as StoredReplays, o as StoredReport, q as StoredSpan, r as WarnOptions, s as WarningCode, u as barePoint, c as checkHistory, v as checkPoint, d as deliveryEndedError, e as emitWarning, x as interruptedIdsOf, y as interruptedQuery, z as isDelayed, A as isFirstCheck, i as isPermanent, E as isPointText, F as isRedacted, b as isSilenced, p as pointOfId, f as pointOfText, G as silenceWarnings, t as textOfPoint, w as warn, g as warnOnce, h as warningText } from "./warn-DtOGk2aJ.js";
export { A as AnyRange, C as ConsumerShell, E as EventRange, H as HandlerOrder, a as OpenSource, b as RangeSource, c as Reader, R as ReaderBounds, g as RemovalFeed, f as consumerClosedError } from "./reader-CAvZ4O42.js";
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
declare function limitDiffersWarning(name: string): string;
declare function limitEachDiffersWarning(consumer: string): string;
declare function tooManyValuesWarning(consumer: string): string;
declare function lostEventsWarning(consumer: string, topics: string, count: number): string;
declare function withFirstLossOnly(onWarning: (text: string) => void): (text: string) => void;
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
declare const journalConsumers: readonly string[];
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
export { AbortSignalLike, AppendPart, ArgumentError, Block, BytePool, Calendar, CheckedConflict, CheckedLimitEach, CheckedQuery, CheckedRedaction, CheckedSelector, CheckedTopics, Clock, ConflictingEvents, ConsumerBacklog, CursorDescription, CursorRecord, CursorTopics, EventAttributes, EventReference, Expectation, ExportHeader, ExportWriter, GoetheError, HashedQuery, HistogramOptions, KeyContent, LiveEnd, LogEvent, LogFeature, Occurrence, Output, Point, ProjectionDescription, ReadTopics, RecordType, Recurrence, Redactor, ReportTurns, Retention, RetentionTime, Span, TopicSelector, TransferProgress, TransferResult, WaitingName, addKeys, alreadyCommittedError, backlogOf, byNameAndTopics, callListeners, checkConflict, checkFollows, checkHistogram, checkRecurring, conditionOfText, conflictWith, contentOfTags, decisionFingerprint, decodeCursor, decodeWaiting, deletedSince, divergedExportError, encodeCursor, encodeWaiting, endedByOthersError, eventNotFoundError, fencedError, forbiddenLetterError, goneMessage, hasOpenReplays, heldFormatReason, importResult, inFuture, isSameContent, isWaitingPosition, journalConsumers, keyConflict, keyTagMarks, lackingTopicsMax, lastingKeyTags, limitDiffersWarning, limitEachDiffersWarning, listedTopics, lostEventsWarning, nameOfPosition, narrowerHeirWarning, newCursor, noConsumerReason, noWorkerReason, notesMovedBackError, occurrenceOf, oldHoldWarning, onlyMarksPlace, otherHistoryError, otherTopicsReason, ownChangesError, partlyRepeated, partsOfName, permanentErrorWarning, plainIdMin, positionOf, readExport, readingExport, redactorOfLetters, redactorOfMatches, refusedRetryError, reportConsumer, reportConsumerPrefix, reportedQuery, ruleOf, runningImportError, sequenceRefusal, sizeRefusal, spannedOf, startedTooLateWarning, startsAnewWarning, storedAttributes, takenOverError, textOfCondition, timeOfPosition, timesOfOccurrence, tooManyProjections, tooManyValuesWarning, topicRefusal, unitMistake, unmetExpectation, unorderedParts, unwantedEventText, waitingName, waitsForWorkersWarning, withFirstLossOnly };
export type { BacklogJob, Deletion, DueOccurrence, ExportPart, ExportedTopic, FirstTimes, FoundBacklog, HistogramRange, LogReach, Spanned, StoredRetentionTime, WaitingContent, WaitingTime };
