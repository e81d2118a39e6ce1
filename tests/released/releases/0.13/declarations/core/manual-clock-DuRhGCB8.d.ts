import { C as Clock } from "./clock-CQl-z6gy.js";
import { T as TemporalTime } from "./read-api-CKI4iON8.js";
interface ManualClock extends Clock {
    advance(ms: number): void;
    set(now: bigint | Date | TemporalTime): void;
    elapsedMs(): number;
}
declare function manualClock(start?: bigint | Date | TemporalTime): ManualClock;
export { manualClock as m };
export type { ManualClock as M };
