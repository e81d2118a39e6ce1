interface Clock {
    now(): bigint;
    setTimer(callback: () => void, delayMs: number, kind?: "background"): () => void;
}
declare function nanoseconds(date: Date): bigint;
declare function dateOf(nanosecondsSinceEpoch: bigint): Date;
declare function systemClock(): Clock;
export { type Clock as C, dateOf as d, nanoseconds as n, systemClock as s };
