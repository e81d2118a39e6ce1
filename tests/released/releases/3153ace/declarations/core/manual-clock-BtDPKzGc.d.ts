import { C as Clock } from "./clock-C8UYWNcJ.js";
interface ManualClock extends Clock {
    advance(ms: number): void;
    set(now: bigint | Date): void;
    elapsedMs(): number;
}
declare function manualClock(start?: bigint | Date): ManualClock;
export { manualClock as m };
export type { ManualClock as M };
