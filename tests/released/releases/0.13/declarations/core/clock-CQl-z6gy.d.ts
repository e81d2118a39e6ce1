interface Clock {
    now(): bigint;
    elapsedMs?(): number;
    setTimer(callback: () => void, delayMs: number, kind?: "background"): () => void;
}
declare function nanoseconds(date: Date): bigint;
declare function dateOf(nanosecondsSinceEpoch: bigint): Date;
declare function elapsedMsOf(clock: Clock): () => number;
declare function systemClock(): Clock;
export { dateOf as d, elapsedMsOf as e, nanoseconds as n, systemClock as s };
export type { Clock as C };
