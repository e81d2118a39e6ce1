import { S as ScheduleEntry, U as UnscheduleEntry, h as Payload, N as NewEvent, i as ScheduleOptions, A as AppendOptions, j as ScheduledOptions, k as AppendConditions, l as IdempotencyOptions, m as AppendEntry, n as AppendAllOptions, P as ParsedText, o as Retention, T as TrimOptions, p as ProjectionReport, q as ReportOptions } from "./api-BDzZlhjq.js";
import { S as ScheduleChanges, e as CheckedSchedule, A as AppendPart, B as BlockRange, f as Block, g as CheckedPosition, c as CheckedTopics } from "./collect-events-C3s3jfFS.js";
import { c as TopicSelector, d as TimeInput, L as LogEvent, R as ReadTopics, e as PositionInput, S as SeekOptions, P as Position, C as Consistency } from "./read-api-CKI4iON8.js";
import { C as Clock } from "./clock-CQl-z6gy.js";
import { C as CheckedQuery } from "./event-query-CbioObqY.js";
declare const scheduleEntryFields: string[];
declare function optionsToSchedule(event: Payload | NewEvent, options: ScheduleOptions): AppendOptions;
declare function checkScheduleChanges(topic: string, schedule?: readonly ScheduleEntry[], unschedule?: readonly UnscheduleEntry[]): ScheduleChanges | undefined;
declare function checkScheduleKey(key: unknown): void;
declare function scheduledBytes({ payload, attributes, unless }: CheckedSchedule): number;
declare function bytesOfChanges({ removed, added }: ScheduleChanges): number;
declare function checkScheduled(topics: TopicSelector, options?: ScheduledOptions): ScheduledOptions & {
    limit: number;
};
declare function checkRunScheduled(topic: string, position: string): string;
declare const appendOptionNames: string[];
declare const appendEntryFields: string[];
declare function checkAppend(topic: string, events: Payload | NewEvent | readonly (Payload | NewEvent)[], options: (AppendConditions & IdempotencyOptions) | undefined, clock?: Clock): AppendPart;
declare function checkAppendAll(entries: readonly AppendEntry[], options?: AppendAllOptions, clock?: Clock): AppendPart[];
declare function bytesOfPart({ payloads, attributes, changes }: AppendPart): number;
declare function checkTime(given: TimeInput, clock: Clock | undefined): bigint;
declare function partsOf(range: BlockRange, attributes?: boolean): Block[];
declare function withoutKeys(block: Block): Block;
declare function encodeEvents(events: readonly LogEvent[], { isMerged, attributes }: {
    attributes?: boolean | undefined;
    isMerged?: boolean | undefined;
}): Uint8Array;
declare const durationUnitsMs: {
    readonly ms: 1;
    readonly s: 1000;
    readonly m: 60000;
    readonly h: 3600000;
    readonly d: 86400000;
    readonly w: 604800000;
};
declare function durationOfText(text: string): ParsedText<number>;
declare function ageOfText(text: string): ParsedText<number>;
declare function textOfDuration(ms: number): string;
declare function formatDuration(ms: number): string;
declare const eventBytesMaxDefault: number;
declare const eventBytesMaxLimit: number;
declare const appendEventsMax = 5000000;
declare const queryItemsMax = 10000;
declare const queryTermsMax = 50000;
declare const metadataDepthMax = 256;
declare const importedBlocksMax = 1000000;
declare const queueBytesMaxDefault: number;
declare const queueBytesPerPayload = 64;
declare const recentBytesMaxDefault: number;
declare const cacheBytesMaxDefault: number;
declare const producerResultsMax = 64;
declare const producerExpiryMs: number;
declare const nameBytesMax = 255;
declare const labelBytesMax = 255;
declare const tagsMax = 64;
declare const redactReasonMax = 1000;
declare const metadataBytesMax: number;
declare const inFlightEventsMax = 10000;
declare const retriesMax = 100000;
declare const replaysMax = 50000;
declare const absentQueryMs: number;
declare const absentQueriesMax = 32;
declare const deletionNoteMs: number;
declare const handlerTimeoutMsDefault: number;
declare const errorTextMax = 1000;
declare const errorStackMax = 4000;
declare const limitWindowMsMax: number;
declare const limitedValuesMax = 500000;
declare const limitCountMax = 1000000000;
declare const priorityMax = 1000000;
declare const attemptErrorsMax = 10000;
declare const errorCausesMax = 16;
declare const letterOriginsMax = 8;
declare const reservedMsMax = 20000;
declare const aloneMsMax = 5000;
declare const workerReturnMs = 10000;
declare const runAckTimeoutMsMin = 15000;
declare const busyKeysMax = 10000;
declare const closingCompactionMs = 2000;
declare const closingErasureMs = 5000;
declare const clockBehindMsDefault = 1000;
declare const futureTimeMsMax = 60000;
declare const retentionIntervalMsDefault = 60000;
declare const clockStepMsMax = 60000;
declare const clockDoubtedMs: number;
declare const listedTopicsMax = 100;
declare const listedTopicBytesMax = 4000;
declare const listNameBytesMax = 700;
declare const waitingBytesMax: number;
declare const scheduleChangesMax = 10000;
declare const scheduleTimeMsMax: number;
declare const scheduleDelayMsMax: number;
declare const scheduleEveryMsMin = 1000;
declare const cronPatternsMax = 100;
declare const recurringMetadataBytesMax: number;
declare const dueRetryMs = 60000;
declare const restoredPauseMs = 2000;
declare const waitingPageBytesMax: number;
declare const decisionAttemptsMaxDefault = 1000;
declare const decisionTimeoutMsDefault = 10000;
declare const decisionResendsMax = 2;
declare const keptSweepMs: number;
declare const projectionsMax = 1000;
declare const projectionNameMax = 255;
declare const projectionSilenceMs = 35000;
declare const projectionInstancesMax = 16;
declare const projectionInstanceIdMax = 64;
declare const reportedQueryMax: number;
declare const lowerVersionMs = 60000;
declare const countedEventsMax = 10000;
declare const waitingCountMax = 1000;
declare const listedLagStepsMax = 100000;
declare const lagStepBytes = 4096;
declare const countedLettersMax = 100000;
declare const historySpansMax = 10000;
declare const epochNamesMax = 1000;
interface CheckedSeek {
    from: CheckedPosition;
    start: Position;
    nearest: "next" | "previous" | "closest";
    comparesTimes: boolean;
    consistency: Consistency;
}
declare function checkSeek(topics: ReadTopics, position: PositionInput, options: SeekOptions, clock?: Clock): CheckedSeek;
declare function closerOf<Found extends {
    readonly id: bigint;
}>(previous: Found | undefined, next: Found | undefined, id: bigint, comparesTimes: boolean): Found | undefined;
declare function checkTrim(topic: string, options: TrimOptions): CheckedPosition;
declare function checkNoAge(before: CheckedPosition, { topic, lastSequence }: {
    topic: string;
    lastSequence: number;
}): void;
declare function exactTrim(options: TrimOptions, clock: Clock): TrimOptions;
declare function checkRetention(retention: Retention | null): Retention | null;
declare const projectionStates: readonly [
    "ok",
    "retrying",
    "failed"
];
interface CheckedReport extends Omit<ProjectionReport, "match"> {
    readonly match: CheckedQuery | undefined;
}
declare function checkReport(topics: ReadTopics, name: string, report: ProjectionReport | null, options?: ReportOptions): {
    selector: CheckedTopics;
    checked: CheckedReport | null;
};
declare function checkInstance(instance: ProjectionReport["instance"]): ProjectionReport["instance"];
interface GivenUp {
    consumer: string;
    topics: string;
    attempts: number;
    error: string | undefined;
    stack?: string | undefined;
}
declare const interruptedAttemptText = "The program ended during the last attempt";
declare function noAckText(timeoutMs: number): string;
declare function deadLetterPart(event: LogEvent, topic: string, given: GivenUp): AppendPart;
declare function textOfError(error: unknown): string | undefined;
declare function stackOfError(error: unknown): string | undefined;
declare function reportedError(text: string | undefined, stack: string | undefined): unknown;
export { closingErasureMs as $, exactTrim as A, formatDuration as B, futureTimeMsMax as D, handlerTimeoutMsDefault as E, labelBytesMax as F, metadataDepthMax as G, producerResultsMax as H, reportedError as I, runAckTimeoutMsMin as J, scheduleEntryFields as K, withoutKeys as L, absentQueriesMax as N, absentQueryMs as O, aloneMsMax as P, appendEventsMax as Q, attemptErrorsMax as R, bytesOfPart as S, cacheBytesMaxDefault as T, checkNoAge as U, checkScheduleKey as V, clockBehindMsDefault as W, clockDoubtedMs as X, clockStepMsMax as Y, closerOf as Z, closingCompactionMs as _, ageOfText as a, countedEventsMax as a0, countedLettersMax as a1, cronPatternsMax as a2, deadLetterPart as a3, decisionAttemptsMaxDefault as a4, decisionResendsMax as a5, decisionTimeoutMsDefault as a6, deletionNoteMs as a7, dueRetryMs as a8, errorCausesMax as a9, projectionSilenceMs as aA, projectionsMax as aB, queryItemsMax as aC, queryTermsMax as aD, queueBytesMaxDefault as aE, queueBytesPerPayload as aF, recentBytesMaxDefault as aG, recurringMetadataBytesMax as aH, redactReasonMax as aI, replaysMax as aJ, reportedQueryMax as aK, reservedMsMax as aL, restoredPauseMs as aM, retentionIntervalMsDefault as aN, retriesMax as aO, scheduleChangesMax as aP, scheduleDelayMsMax as aQ, scheduleEveryMsMin as aR, scheduleTimeMsMax as aS, scheduledBytes as aT, stackOfError as aU, tagsMax as aV, waitingBytesMax as aW, waitingCountMax as aX, waitingPageBytesMax as aY, workerReturnMs as aZ, errorStackMax as aa, errorTextMax as ab, eventBytesMaxLimit as ac, historySpansMax as ad, importedBlocksMax as ae, inFlightEventsMax as af, interruptedAttemptText as ag, keptSweepMs as ah, lagStepBytes as ai, letterOriginsMax as aj, limitCountMax as ak, limitWindowMsMax as al, limitedValuesMax as am, listNameBytesMax as an, listedLagStepsMax as ao, listedTopicBytesMax as ap, listedTopicsMax as aq, lowerVersionMs as ar, metadataBytesMax as as, nameBytesMax as at, noAckText as au, priorityMax as av, producerExpiryMs as aw, projectionInstanceIdMax as ax, projectionInstancesMax as ay, projectionNameMax as az, bytesOfChanges as b, checkAppend as c, checkAppendAll as d, checkReport as e, checkRetention as f, checkScheduleChanges as g, checkScheduled as h, checkSeek as i, durationOfText as j, durationUnitsMs as k, encodeEvents as l, eventBytesMaxDefault as m, projectionStates as n, optionsToSchedule as o, partsOf as p, textOfError as q, appendEntryFields as r, appendOptionNames as s, textOfDuration as t, busyKeysMax as u, checkInstance as v, checkRunScheduled as w, checkTime as x, checkTrim as y, epochNamesMax as z };
export type { CheckedSeek as C, CheckedReport as M };
