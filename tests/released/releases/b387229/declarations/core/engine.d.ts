import { a7 as HistogramBucket, X as Expectation, a8 as ConsumerBacklog, g as EventReference, k as ConflictingEvents, a9 as ProjectionDescription, Z as Recurrence, i as Retention, aa as TransferProgress, ab as TransferResult } from "./api-DEdWN18p.js";
export { q as AppendAllOptions, n as AppendConditions, p as AppendEntry, A as AppendOptions, B as BasicLogApi, a0 as BucketWidth, G as ByteSink, ac as ByteSinkWriter, c as CloseConsumerOptions, f as CommittedEvent, C as ConsumerApi, ad as ConsumerDescription, ae as ConsumerLimit, af as ConsumerLimitEach, d as ConsumerOptions, w as CursorApi, a6 as CursorDescription, e as CursorOptions, x as CursorPosition, y as CursorReadOptions, v as CursorsOptions, $ as DeadLetterAction, ag as DelayedEvent, D as Delivery, W as DescribeConsumerOptions, u as Durability, H as ErasureOptions, a as EventHandler, E as EventLogApi, ah as EventPlace, z as ExportOptions, M as FailedEvent, a5 as HistogramOptions, V as HistoryOptions, ai as HistoryResult, o as IdempotencyOptions, b as IdleOptions, F as ImportOptions, I as Interval, aj as LimitDescription, ak as LimitEachDescription, O as NackOptions, N as NewEvent, j as Payload, Q as PostponeOptions, Y as ProducerSequence, al as ProjectionError, s as ProjectionReport, L as ProjectionState, h as Receipt, J as RedactOptions, am as RedactResult, _ as ReplayOptions, an as ReplayResult, t as ReportOptions, R as RunOptions, ao as RunOutcome, ap as RunningEvent, S as ScheduleEntry, l as ScheduleOptions, m as ScheduledOptions, aq as TopicDescription, K as TopicsOptions, r as TrimOptions, T as TrimResult, U as UnscheduleEntry, ar as VerifyOptions, as as VerifyStep, a1 as WaitingEvent, a2 as bucketWidthOfText, a3 as intervalMs, a4 as intervalOfText } from "./api-DEdWN18p.js";
import { R as ExactHistogram, S as ExportHeader } from "./unmoved-holds-CCSMbDPI.js";
export { D as DeliveryShell, T as DescribingLog, F as Finding, U as HoldingLog, K as KnownRetentions, P as PGliteDatabase, V as RedactedTags, b as bad, c as checkPauseConsumer, d as erasing, f as exactHistogram, g as excuseHold, h as good, W as heldTopicsMax, j as holdOfProjection, k as isBytes, l as isDate, m as isError, X as isFarFrom, n as isMap, p as isPGlite, q as isPromise, Y as isSameDay, r as isSet, Z as journalConsumers, _ as longHeldBefore, $ as lossOfMarks, u as onlyMarksPlace, w as pglitePool, x as plainTopicOf, a0 as pointOfHeader, z as retentionsOf, C as seekByReads, G as setSilenceTimer, a1 as shareEngineFacts, H as shareRetentions, a2 as silenceStepMs, a3 as statesOfLog, a4 as unknownConsumerError, a5 as warnOfClockBehind, I as warnOfRedaction, a6 as warnOfRemainingRuns, J as warnOfReusedSequence, L as warnOfUnmovedHolds, M as warnOfWildcard, N as warnOfWildcardRetention, O as warning, Q as watchTimes, a7 as withLoss } from "./unmoved-holds-CCSMbDPI.js";
import { d as ReadOptions, e as EventReader, g as TopicSelector, L as LogEvent, a as EventAttributes, R as ReadTopics, A as AbortSignalLike, O as Occurrence } from "./read-api-uRZRHYDU.js";
export { B as Bytes, C as Consistency, l as ConsistencyOptions, m as DeadLetterOrigin, D as DisposableReader, f as EventOf, E as EventQuery, b as EventQueryItem, c as EventShape, P as Position, i as PositionInput, n as Redaction, k as RuntimeAbortSignal, S as SeekOptions, o as onAbort, u as unlessAborted } from "./read-api-uRZRHYDU.js";
import { T as TopicRecord } from "./fold-0FGjW3kt.js";
export { L as Lineage, P as ProducerResults, S as SharedEventMap, b as beforeEdits, d as decide, e as endPoint, a as eventPoint, f as fold, h as hasOnlyEdits, i as includes, c as isUntold, l as lineageOf, m as mayReach, r as reachesLoss } from "./fold-0FGjW3kt.js";
import { z as CheckedRedaction, O as Output } from "./topics-options-BEcLoUZq.js";
export { A as AppendReceipt, C as CheckedCursor, a as CheckedRead, b as CursorShell, c as CursorTransport, d as CursorWrites, e as backoffMs, f as checkBoolean, B as checkConsistency, g as checkConsistencyOptions, h as checkCursors, i as checkErasureOptions, j as checkExport, k as checkImport, l as checkLimit, m as checkNumber, n as checkOptions, D as checkPageLimit, o as checkRead, p as checkRedact, q as checkSignal, r as checkTopics, s as describeValue, t as isCopyWithin, E as isOf, u as nameBytes, v as originOf, F as originalOf, G as originsOf, w as outputOf, x as rejectionAtCaller, H as topicsOf, y as withJson, I as withOriginOf } from "./topics-options-BEcLoUZq.js";
import { A as ArgumentError, G as GoetheError } from "./errors-DpqNbtks.js";
export { D as DamagedRange, a as GoetheErrorCode, d as GoetheErrorDetails, e as GoetheErrorOptions, S as SchemaIssue, b as abortedError, c as assert, f as closedError, g as copyOfError, h as damageError, i as damagedRangeOf, j as errorCodes, k as isGoetheError, t as topicNotFoundError, u as unreachable } from "./errors-DpqNbtks.js";
export { L as CheckedReport, C as CheckedSeek, M as absentQueriesMax, N as absentQueryMs, O as aloneMsMax, r as appendEntryFields, P as appendEventsMax, s as appendOptionNames, Q as attemptErrorsMax, u as busyKeysMax, b as bytesOfChanges, R as bytesOfPart, S as cacheBytesMaxDefault, c as checkAppend, d as checkAppendAll, v as checkInstance, T as checkNoAge, e as checkReport, f as checkRetention, w as checkRunScheduled, g as checkScheduleChanges, U as checkScheduleKey, h as checkScheduled, i as checkSeek, x as checkTime, y as checkTrim, V as clockBehindMsDefault, W as clockDoubtedMs, X as clockStepMsMax, Y as closerOf, Z as closingCompactionMs, _ as closingErasureMs, $ as countedEventsMax, a0 as countedLettersMax, a1 as cronPatternsMax, a2 as deadLetterPart, a3 as decisionAttemptsMaxDefault, a4 as decisionResendsMax, a5 as decisionTimeoutMsDefault, a6 as deletionNoteMs, a7 as dueRetryMs, l as encodeEvents, z as epochNamesMax, a8 as errorCausesMax, a9 as errorStackMax, aa as errorTextMax, m as eventBytesMaxDefault, ab as eventBytesMaxLimit, A as exactTrim, B as formatDuration, D as futureTimeMsMax, E as handlerTimeoutMsDefault, ac as historySpansMax, ad as importedBlocksMax, ae as inFlightEventsMax, af as interruptedAttemptText, ag as keptSweepMs, F as labelBytesMax, ah as lagStepBytes, ai as letterOriginsMax, aj as limitCountMax, ak as limitWindowMsMax, al as limitedValuesMax, am as listNameBytesMax, an as listedLagStepsMax, ao as listedTopicBytesMax, ap as listedTopicsMax, aq as lowerVersionMs, ar as metadataBytesMax, as as metadataDepthMax, at as nameBytesMax, au as noAckText, o as optionsToSchedule, av as priorityMax, aw as producerExpiryMs, G as producerResultsMax, ax as projectionInstanceIdMax, ay as projectionInstancesMax, az as projectionNameMax, aA as projectionSilenceMs, n as projectionStates, aB as projectionsMax, aC as queryItemsMax, aD as queryTermsMax, aE as queueBytesMaxDefault, aF as queueBytesPerPayload, aG as recentBytesMaxDefault, aH as recurringMetadataBytesMax, aI as redactReasonMax, aJ as replaysMax, H as reportedError, aK as reportedQueryMax, aL as reservedMsMax, aM as restoredPauseMs, aN as retentionIntervalMsDefault, aO as retriesMax, I as runAckTimeoutMsMin, aP as scheduleChangesMax, aQ as scheduleDelayMsMax, J as scheduleEntryFields, aR as scheduleEveryMsMin, aS as scheduleTimeMsMax, aT as scheduledBytes, aU as stackOfError, aV as tagsMax, q as textOfError, aW as waitingBytesMax, aX as waitingCountMax, aY as waitingPageBytesMax, aZ as workerReturnMs } from "./dead-letter-B1T5u9QG.js";
import { C as Clock } from "./clock-CQl-z6gy.js";
export { d as dateOf, e as elapsedMsOf, n as nanoseconds, s as systemClock } from "./clock-CQl-z6gy.js";
export { nextTurn } from "./basics.js";
import { C as CheckedQuery } from "./event-query-DGg3Yvy7.js";
export { Q as QueryTerms, T as Term, c as checkQuery, a as isMatch, i as itemsOf, q as queryOf, t as termsOf } from "./event-query-DGg3Yvy7.js";
import { j as CheckedSelector, A as AppendPart, _ as KeyContent, $ as CheckedLimitEach, G as CursorName, i as CheckedConflict, c as CheckedTopics, W as WaitingName, b as CursorTopics, f as Block } from "./collect-events-qatug4GK.js";
export { a0 as AppendRequest, a1 as CheckedConsumer, a2 as CheckedLimit, g as CheckedPosition, e as CheckedSchedule, C as ConsumerSettings, a as CursorOwner, h as DeclaredHolds, I as InstanceOptions, a3 as LimitNumbers, a4 as OwnReplayOptions, a5 as PartKey, a6 as RetryDelays, R as RunningHandlers, S as ScheduleChanges, a7 as ackTimeoutMsDefault, a8 as allTopics, a9 as areAmong, aa as atMostBeyond, ab as beyondAllIds, ac as checkClose, ad as checkConsumerLimit, l as checkConsumerOptions, m as checkCursorTopics, K as checkDescribeConsumer, n as checkIdOrTime, ae as checkLimitEach, o as checkNack, af as checkNoTime, p as checkPosition, ag as checkPostpone, q as checkReadTopics, r as checkReplay, s as checkSelector, L as checkSetHold, M as checkSettle, ah as consumerOptionNames, P as cursorOwner, t as describeTopics, Q as hasLimit, T as isBefore, v as isOverSeveral, w as isTopicList, ai as listMark, x as nameOfPrefix, aj as readsTopic, z as replayConsumer, ak as retryDelayMs, U as selects, al as shareTopic, X as startOf, E as topicsArgument, F as topicsOfCursor, Z as withServerDefaults } from "./collect-events-qatug4GK.js";
import { R as Redactor, j as WorkAhead, C as CursorRecord, S as Span, k as RecordType, P as Point } from "./warn-DM15i3Jc.js";
export { B as BaseDelivery, l as CheckedHistory, D as DeliveryHolder, I as InheritedWork, m as PermanentError, n as SequenceRange, a as SettlingAction, o as StoredReplays, q as StoredReport, r as StoredSpan, W as WarnOptions, s as WarningCode, u as barePoint, c as checkHistory, v as checkPoint, d as deliveryEndedError, e as emitWarning, x as excuse, y as interruptedIdsOf, z as interruptedQuery, A as isDelayed, E as isExcused, F as isFirstCheck, i as isPermanent, G as isPointText, H as isRedacted, b as isSilenced, p as pointOfId, f as pointOfText, J as silenceWarnings, t as textOfPoint, w as warn, g as warnOnce, h as warningText } from "./warn-DM15i3Jc.js";
export { A as AnyRange, a as ConsumerShell, C as CursorReadBounds, E as EventRange, H as HandlerOrder, b as OpenSource, c as RangeSource, d as Reader, R as ReaderBounds, h as RemovalFeed, g as consumerClosedError } from "./reader-Duf6GLGQ.js";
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
export { AbortSignalLike, AppendPart, ArgumentError, Block, BytePool, Calendar, CheckedConflict, CheckedLimitEach, CheckedQuery, CheckedRedaction, CheckedSelector, CheckedTopics, Clock, ConflictingEvents, ConsumerBacklog, CursorRecord, CursorTopics, EventAttributes, EventReader, EventReference, ExactHistogram, Expectation, ExportHeader, ExportWriter, GoetheError, HashedQuery, HistogramBucket, KeyContent, LiveEnd, LogEvent, LogFeature, Occurrence, Output, Point, ProjectionDescription, ReadOptions, ReadTopics, RecordType, Recurrence, Redactor, ReportTurns, Retention, RetentionTime, Span, TopicSelector, TransferProgress, TransferResult, WaitingName, addKeys, alreadyCommittedError, backlogOf, byNameAndTopics, callListeners, checkConflict, checkFollows, checkHistogram, checkRecurring, conditionOfText, conflictWith, contentOfTags, countByIntervals, countByRuns, decisionFingerprint, decodeCursor, decodeWaiting, deletedSince, divergedExportError, encodeCursor, encodeWaiting, endedByOthersError, eventNotFoundError, fencedError, forbiddenLetterError, goneMessage, hasOpenReplays, heldFormatReason, importResult, inFuture, isSameContent, isWaitingPosition, keyConflict, keyTagMarks, lackingTopicsMax, lastingKeyTags, limitDiffersWarning, limitEachDiffersWarning, listedTopics, lostEventsWarning, nameOfPosition, narrowerHeirWarning, newCursor, noConsumerReason, noWorkerReason, notesMovedBackError, occurrenceOf, oldHoldWarning, otherHistoryError, otherTopicsReason, overtakenReadError, ownChangesError, partlyRepeated, partsOfName, permanentErrorWarning, plainIdMin, positionOf, readExport, readingExport, redactorOfLetters, redactorOfMatches, refusedRetryError, reportConsumer, reportConsumerPrefix, reportedQuery, ruleOf, runningImportError, sequenceRefusal, sizeRefusal, spannedOf, startedTooLateWarning, startsAnewWarning, storedAttributes, takenOverError, textOfCondition, timeOfPosition, timesOfOccurrence, tooManyProjections, tooManyValuesWarning, topicRefusal, unitMistake, unmetExpectation, unorderedParts, unwantedEventText, waitingName, waitsForWorkersWarning, withFirstLossOnly };
export type { BacklogJob, Deletion, DueOccurrence, ExportPart, ExportedTopic, FirstTimes, FoundBacklog, HistogramRange, HistogramSource, LogReach, Spanned, StoredRetentionTime, WaitingContent, WaitingTime };
