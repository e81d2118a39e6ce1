import { AbortSignalLike } from "./engine.js";
import { ConsumerApi, BasicLogApi } from "./engine.js";
export { M as ManualClock, m as manualClock } from "./manual-clock-DuRhGCB8.js";
import "./errors-DpqNbtks.js";
import "./clock-CQl-z6gy.js";
type AwaitedConsumer = Pick<ConsumerApi, "topic" | "consumer" | "idle">;
type BackgroundWorker = AwaitedConsumer | {
    readonly name: string;
    catchUp(options: {
        signal: AbortSignalLike;
    }): Promise<void>;
} | {
    readonly consumers: readonly AwaitedConsumer[];
};
interface AllIdleOptions {
    timeoutMs?: number | undefined;
    signal?: AbortSignalLike | undefined;
}
declare function allIdle(log: BasicLogApi, workers: readonly BackgroundWorker[], options?: AllIdleOptions): Promise<void>;
export { allIdle };
export type { AllIdleOptions, BackgroundWorker };
