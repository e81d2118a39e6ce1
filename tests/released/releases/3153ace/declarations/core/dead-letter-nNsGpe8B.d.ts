import { S as ScheduleEntry, U as UnscheduleEntry, i as Payload, N as NewEvent, k as ScheduleOptions, A as AppendOptions, l as ScheduledOptions, m as AppendConditions, n as IdempotencyOptions, o as AppendEntry, p as AppendAllOptions, P as ParsedText, h as Retention, q as TrimOptions, r as ProjectionReport, s as ReportOptions } from "./api-JrFGMK6t.js";
import { S as ScheduleChanges, e as CheckedSchedule, A as AppendPart, B as BlockRange, f as Block, g as CheckedPosition, d as CheckedTopics } from "./collect-events-DjO8VTh5.js";
import { T as TopicSelector, L as LogEvent, R as ReadTopics, d as PositionInput, S as SeekOptions, P as Position, C as Consistency } from "./read-api-FoqUBmT2.js";
import { C as Clock } from "./clock-C8UYWNcJ.js";
import { C as CheckedQuery } from "./event-query-C1OaZV05.js";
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
declare function checkAppend(topic: string, events: Payload | NewEvent | readonly (Payload | NewEvent)[], options: (AppendConditions & IdempotencyOptions) | undefined): AppendPart;
declare function checkAppendAll(entries: readonly AppendEntry[], options?: AppendAllOptions): AppendPart[];
declare function bytesOfPart({ payloads, attributes, changes }: AppendPart): number;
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
export { decisionAttemptsMaxDefault as $, encodeEvents as A, eventBytesMaxDefault as B, optionsToSchedule as D, partsOf as E, projectionStates as F, textOfDuration as G, textOfError as H, absentQueriesMax as J, absentQueryMs as K, aloneMsMax as L, appendEventsMax as M, attemptErrorsMax as N, bytesOfPart as O, cacheBytesMaxDefault as P, checkScheduleKey as Q, clockBehindMsDefault as R, clockDoubtedMs as S, clockStepMsMax as T, closerOf as U, closingCompactionMs as V, closingErasureMs as W, countedEventsMax as X, countedLettersMax as Y, cronPatternsMax as Z, deadLetterPart as _, appendEntryFields as a, decisionResendsMax as a0, decisionTimeoutMsDefault as a1, deletionNoteMs as a2, dueRetryMs as a3, errorCausesMax as a4, errorStackMax as a5, errorTextMax as a6, eventBytesMaxLimit as a7, futureTimeMsMax as a8, historySpansMax as a9, queryItemsMax as aA, queryTermsMax as aB, queueBytesMaxDefault as aC, queueBytesPerPayload as aD, recentBytesMaxDefault as aE, recurringMetadataBytesMax as aF, redactReasonMax as aG, replaysMax as aH, reportedQueryMax as aI, reservedMsMax as aJ, restoredPauseMs as aK, retentionIntervalMsDefault as aL, retriesMax as aM, scheduleChangesMax as aN, scheduleDelayMsMax as aO, scheduleEveryMsMin as aP, scheduleTimeMsMax as aQ, scheduledBytes as aR, stackOfError as aS, tagsMax as aT, waitingBytesMax as aU, waitingCountMax as aV, waitingPageBytesMax as aW, workerReturnMs as aX, importedBlocksMax as aa, inFlightEventsMax as ab, interruptedAttemptText as ac, keptSweepMs as ad, lagStepBytes as ae, letterOriginsMax as af, limitCountMax as ag, limitWindowMsMax as ah, limitedValuesMax as ai, listNameBytesMax as aj, listedLagStepsMax as ak, listedTopicBytesMax as al, listedTopicsMax as am, lowerVersionMs as an, metadataBytesMax as ao, metadataDepthMax as ap, nameBytesMax as aq, noAckText as ar, priorityMax as as, producerExpiryMs as at, producerResultsMax as au, projectionInstanceIdMax as av, projectionInstancesMax as aw, projectionNameMax as ax, projectionSilenceMs as ay, projectionsMax as az, appendOptionNames as b, busyKeysMax as c, checkInstance as d, checkRunScheduled as e, checkTrim as f, epochNamesMax as g, exactTrim as h, formatDuration as i, handlerTimeoutMsDefault as j, runAckTimeoutMsMin as k, labelBytesMax as l, ageOfText as m, bytesOfChanges as n, checkAppend as o, checkAppendAll as p, checkReport as q, reportedError as r, scheduleEntryFields as s, checkRetention as t, checkScheduleChanges as u, checkScheduled as v, withoutKeys as w, checkSeek as x, durationOfText as y, durationUnitsMs as z };
export type { CheckedSeek as C, CheckedReport as I };
