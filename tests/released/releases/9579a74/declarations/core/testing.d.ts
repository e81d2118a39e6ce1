import { C as Clock } from "./clock-9CJvtKIW.js";
interface ManualClock extends Clock {
    advance(ms: number): void;
    set(now: bigint): void;
}
declare function manualClock(start?: bigint | Date): ManualClock;
export { type ManualClock, manualClock };
