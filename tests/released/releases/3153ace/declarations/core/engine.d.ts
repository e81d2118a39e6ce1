import { O as Expectation, a6 as ConsumerBacklog, f as EventReference, j as ConflictingEvents, a7 as ProjectionDescription, V as Recurrence, h as Retention, a8 as TransferProgress, a9 as TransferResult } from "./api-JrFGMK6t.js";
export { p as AppendAllOptions, m as AppendConditions, o as AppendEntry, A as AppendOptions, B as BasicLogApi, a1 as BucketWidth, F as ByteSink, aa as ByteSinkWriter, c as CloseConsumerOptions, C as ConsumerApi, ab as ConsumerDescription, ac as ConsumerLimit, ad as ConsumerLimitEach, d as ConsumerOptions, v as CursorApi, a0 as CursorDescription, e as CursorOptions, w as CursorPosition, x as CursorReadOptions, u as CursorsOptions, X as DeadLetterAction, ae as DelayedEvent, D as Delivery, L as DescribeConsumerOptions, t as Durability, G as ErasureOptions, a as EventHandler, E as EventLogApi, af as EventPlace, y as ExportOptions, Z as FailedEvent, ag as HistogramBucket, $ as HistogramOptions, _ as HistoryOptions, ah as HistoryResult, n as IdempotencyOptions, b as IdleOptions, z as ImportOptions, I as Interval, ai as LimitDescription, aj as LimitEachDescription, K as NackOptions, N as NewEvent, i as Payload, M as PostponeOptions, Q as ProducerSequence, ak as ProjectionError, r as ProjectionReport, Y as ProjectionState, g as Receipt, H as RedactOptions, al as RedactResult, W as ReplayOptions, am as ReplayResult, s as ReportOptions, R as RunOptions, an as RunOutcome, ao as RunningEvent, S as ScheduleEntry, k as ScheduleOptions, l as ScheduledOptions, ap as TopicDescription, J as TopicsOptions, q as TrimOptions, T as TrimResult, U as UnscheduleEntry, aq as VerifyOptions, ar as VerifyStep, a2 as WaitingEvent, a3 as bucketWidthOfText, a4 as intervalMs, a5 as intervalOfText } from "./api-JrFGMK6t.js";
import { M as ExportHeader } from "./unmoved-holds-wKm7bvmz.js";
export { D as DeliveryShell, N as DescribingLog, F as Finding, O as HistogramRange, Q as HoldingLog, K as KnownRetentions, P as PGliteDatabase, R as RedactedTags, b as bad, S as checkHistogram, c as checkPauseConsumer, d as erasing, f as exactHistogram, g as good, T as heldTopicsMax, i as isBytes, j as isDate, k as isError, U as isFarFrom, l as isMap, n as isPGlite, o as isPromise, V as isSameDay, p as isSet, W as journalConsumers, X as longHeldBefore, Y as lossOfMarks, s as onlyMarksPlace, u as pglitePool, v as plainTopicOf, Z as pointOfHeader, x as retentionsOf, z as seekByReads, A as setSilenceTimer, _ as shareEngineFacts, B as shareRetentions, $ as silenceStepMs, a0 as statesOfLog, a1 as unknownConsumerError, a2 as warnOfClockBehind, C as warnOfRedaction, a3 as warnOfRemainingRuns, G as warnOfUnmovedHolds, H as warnOfWildcard, I as warnOfWildcardRetention, J as warning, L as watchTimes, a4 as withLoss } from "./unmoved-holds-wKm7bvmz.js";
import { L as LogEvent, a as EventAttributes, R as ReadTopics, A as AbortSignalLike, O as Occurrence, T as TopicSelector } from "./read-api-FoqUBmT2.js";
export { B as Bytes, C as Consistency, g as ConsistencyOptions, D as DeadLetterOrigin, k as EventOf, E as EventQuery, b as EventQueryItem, c as EventReader, i as EventShape, P as Position, d as PositionInput, j as ReadOptions, l as Redaction, f as RuntimeAbortSignal, S as SeekOptions, o as onAbort, u as unlessAborted } from "./read-api-FoqUBmT2.js";
import { T as TopicRecord } from "./fold-DxBXlrKL.js";
export { L as Lineage, P as ProducerResults, S as SharedEventMap, b as beforeEdits, d as decide, e as endPoint, a as eventPoint, f as fold, h as hasOnlyEdits, i as includes, c as isUntold, l as lineageOf, m as mayReach, r as reachesLoss } from "./fold-DxBXlrKL.js";
import { z as CheckedRedaction, O as Output } from "./topics-options-DCA2klCk.js";
export { A as AppendReceipt, C as CheckedCursor, a as CheckedRead, b as CursorShell, c as CursorTransport, d as CursorWrites, e as backoffMs, f as checkBoolean, B as checkConsistency, g as checkConsistencyOptions, h as checkCursors, i as checkErasureOptions, j as checkExport, k as checkImport, l as checkLimit, m as checkNumber, n as checkOptions, D as checkPageLimit, o as checkRead, p as checkRedact, q as checkSignal, r as checkTopics, s as describeValue, t as isCopyWithin, E as isOf, u as nameBytes, v as originOf, F as originalOf, G as originsOf, w as outputOf, x as rejectionAtCaller, H as topicsOf, y as withJson, I as withOriginOf } from "./topics-options-DCA2klCk.js";
import { A as ArgumentError, G as GoetheError } from "./errors-BTp0OGVl.js";
export { D as DamagedRange, a as GoetheErrorCode, d as GoetheErrorDetails, e as GoetheErrorOptions, b as abortedError, c as assert, f as closedError, g as copyOfError, h as damageError, i as damagedRangeOf, j as errorCodes, k as isGoetheError, t as topicNotFoundError, u as unreachable } from "./errors-BTp0OGVl.js";
export { I as CheckedReport, C as CheckedSeek, J as absentQueriesMax, K as absentQueryMs, L as aloneMsMax, a as appendEntryFields, M as appendEventsMax, b as appendOptionNames, N as attemptErrorsMax, c as busyKeysMax, n as bytesOfChanges, O as bytesOfPart, P as cacheBytesMaxDefault, o as checkAppend, p as checkAppendAll, d as checkInstance, q as checkReport, t as checkRetention, e as checkRunScheduled, u as checkScheduleChanges, Q as checkScheduleKey, v as checkScheduled, x as checkSeek, f as checkTrim, R as clockBehindMsDefault, S as clockDoubtedMs, T as clockStepMsMax, U as closerOf, V as closingCompactionMs, W as closingErasureMs, X as countedEventsMax, Y as countedLettersMax, Z as cronPatternsMax, _ as deadLetterPart, $ as decisionAttemptsMaxDefault, a0 as decisionResendsMax, a1 as decisionTimeoutMsDefault, a2 as deletionNoteMs, a3 as dueRetryMs, A as encodeEvents, g as epochNamesMax, a4 as errorCausesMax, a5 as errorStackMax, a6 as errorTextMax, B as eventBytesMaxDefault, a7 as eventBytesMaxLimit, h as exactTrim, i as formatDuration, a8 as futureTimeMsMax, j as handlerTimeoutMsDefault, a9 as historySpansMax, aa as importedBlocksMax, ab as inFlightEventsMax, ac as interruptedAttemptText, ad as keptSweepMs, l as labelBytesMax, ae as lagStepBytes, af as letterOriginsMax, ag as limitCountMax, ah as limitWindowMsMax, ai as limitedValuesMax, aj as listNameBytesMax, ak as listedLagStepsMax, al as listedTopicBytesMax, am as listedTopicsMax, an as lowerVersionMs, ao as metadataBytesMax, ap as metadataDepthMax, aq as nameBytesMax, ar as noAckText, D as optionsToSchedule, as as priorityMax, at as producerExpiryMs, au as producerResultsMax, av as projectionInstanceIdMax, aw as projectionInstancesMax, ax as projectionNameMax, ay as projectionSilenceMs, F as projectionStates, az as projectionsMax, aA as queryItemsMax, aB as queryTermsMax, aC as queueBytesMaxDefault, aD as queueBytesPerPayload, aE as recentBytesMaxDefault, aF as recurringMetadataBytesMax, aG as redactReasonMax, aH as replaysMax, r as reportedError, aI as reportedQueryMax, aJ as reservedMsMax, aK as restoredPauseMs, aL as retentionIntervalMsDefault, aM as retriesMax, k as runAckTimeoutMsMin, aN as scheduleChangesMax, aO as scheduleDelayMsMax, s as scheduleEntryFields, aP as scheduleEveryMsMin, aQ as scheduleTimeMsMax, aR as scheduledBytes, aS as stackOfError, aT as tagsMax, H as textOfError, aU as waitingBytesMax, aV as waitingCountMax, aW as waitingPageBytesMax, aX as workerReturnMs } from "./dead-letter-nNsGpe8B.js";
import { C as Clock } from "./clock-C8UYWNcJ.js";
export { d as dateOf, e as elapsedMsOf, n as nanoseconds, s as systemClock } from "./clock-C8UYWNcJ.js";
export { nextTurn } from "./basics.js";
import { C as CheckedQuery } from "./event-query-C1OaZV05.js";
export { Q as QueryTerms, T as Term, c as checkQuery, a as isMatch, i as itemsOf, q as queryOf, t as termsOf } from "./event-query-C1OaZV05.js";
import { R as Redactor, j as WorkAhead, C as CursorRecord, S as Span, k as RecordType, P as Point } from "./warn-BRC4yGNl.js";
export { B as BaseDelivery, l as CheckedHistory, D as DeliveryHolder, I as InheritedWork, m as PermanentError, n as SequenceRange, a as SettlingAction, o as StoredReplays, q as StoredReport, r as StoredSpan, W as WarnOptions, s as WarningCode, u as barePoint, c as checkHistory, v as checkPoint, d as deliveryEndedError, e as emitWarning, x as interruptedIdsOf, y as interruptedQuery, z as isDelayed, A as isFirstCheck, i as isPermanent, E as isPointText, F as isRedacted, b as isSilenced, p as pointOfId, f as pointOfText, G as silenceWarnings, t as textOfPoint, w as warn, g as warnOnce, h as warningText } from "./warn-BRC4yGNl.js";
import { A as AppendPart, X as KeyContent, Y as CheckedLimitEach, t as CheckedConflict, d as CheckedTopics, W as WaitingName, c as CursorTopics, f as Block } from "./collect-events-DjO8VTh5.js";
export { Z as AppendRequest, _ as CheckedConsumer, $ as CheckedLimit, g as CheckedPosition, e as CheckedSchedule, r as CheckedSelector, C as ConsumerSettings, b as CursorOwner, h as DeclaredHolds, F as FutureStarts, I as InstanceOptions, a0 as LimitNumbers, a1 as OwnReplayOptions, a2 as PartKey, a3 as RetryDelays, a as RunningHandlers, S as ScheduleChanges, a4 as ackTimeoutMsDefault, a5 as allTopics, a6 as areAmong, a7 as atMostBeyond, a8 as beyondAllIds, a9 as checkClose, aa as checkConsumerLimit, v as checkConsumerOptions, x as checkCursorTopics, j as checkDescribeConsumer, y as checkIdOrTime, ab as checkLimitEach, z as checkNack, ac as checkNoTime, E as checkPosition, ad as checkPostpone, G as checkReadTopics, J as checkReplay, K as checkSelector, k as checkSetHold, l as checkSettle, ae as consumerOptionNames, L as describeTopics, o as hasLimit, p as isBefore, N as isOverSeveral, O as isTopicList, af as listMark, P as nameOfPrefix, ag as readsTopic, T as replayConsumer, ah as retryDelayMs, ai as selects, aj as shareTopic, q as startOf, U as topicsArgument, V as topicsOfCursor } from "./collect-events-DjO8VTh5.js";
export { A as AnyRange, C as ConsumerShell, E as EventRange, H as HandlerOrder, a as OpenSource, b as RangeSource, c as Reader, R as ReaderBounds, g as RemovalFeed, f as consumerClosedError } from "./reader-BZVGZYwj.js";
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
export { AbortSignalLike, AppendPart, ArgumentError, Block, BytePool, Calendar, CheckedConflict, CheckedLimitEach, CheckedQuery, CheckedRedaction, CheckedTopics, Clock, ConflictingEvents, ConsumerBacklog, CursorRecord, CursorTopics, EventAttributes, EventReference, Expectation, ExportHeader, ExportWriter, GoetheError, HashedQuery, KeyContent, LiveEnd, LogEvent, LogFeature, Occurrence, Output, Point, ProjectionDescription, ReadTopics, RecordType, Recurrence, Redactor, ReportTurns, Retention, RetentionTime, Span, TopicSelector, TransferProgress, TransferResult, WaitingName, addKeys, alreadyCommittedError, backlogOf, byNameAndTopics, callListeners, checkConflict, checkFollows, checkRecurring, conditionOfText, conflictWith, contentOfTags, decisionFingerprint, decodeCursor, decodeWaiting, deletedSince, divergedExportError, encodeCursor, encodeWaiting, endedByOthersError, eventNotFoundError, fencedError, forbiddenLetterError, goneMessage, hasOpenReplays, heldFormatReason, importResult, inFuture, isSameContent, isWaitingPosition, keyConflict, keyTagMarks, lackingTopicsMax, lastingKeyTags, limitDiffersWarning, limitEachDiffersWarning, listedTopics, lostEventsWarning, nameOfPosition, narrowerHeirWarning, newCursor, noConsumerReason, noWorkerReason, notesMovedBackError, occurrenceOf, oldHoldWarning, otherHistoryError, otherTopicsReason, ownChangesError, partlyRepeated, partsOfName, permanentErrorWarning, plainIdMin, positionOf, readExport, readingExport, redactorOfLetters, redactorOfMatches, refusedRetryError, reportConsumer, reportConsumerPrefix, reportedQuery, ruleOf, runningImportError, sequenceRefusal, sizeRefusal, spannedOf, startedTooLateWarning, startsAnewWarning, storedAttributes, takenOverError, textOfCondition, timeOfPosition, timesOfOccurrence, tooManyProjections, tooManyValuesWarning, topicRefusal, unitMistake, unmetExpectation, unorderedParts, unwantedEventText, waitingName, waitsForWorkersWarning, withFirstLossOnly };
export type { BacklogJob, Deletion, DueOccurrence, ExportPart, ExportedTopic, FirstTimes, FoundBacklog, LogReach, Spanned, StoredRetentionTime, WaitingContent, WaitingTime };
