import { q as Delivery, g as ConsumerApi, E as EventHandler, r as RunOptions, I as IdleOptions, f as ConsumerOptions, C as CursorOptions, s as EventReference, l as CursorsOptions } from "./projection-api-BqQCrz2Q.js";
import { C as Clock } from "./clock-C8UYWNcJ.js";
import { R as RunningHandlers, C as CursorTopics } from "./reader-fRuKllax.js";
import { A as AbortSignalLike, G as GoetheError, R as ReadTopics, O as OperationOptions, T as TopicSelector } from "./database-Dk03eryW.js";
interface HandlerOrder {
    readonly handlers: RunningHandlers;
    readonly orderBy: string | undefined;
}
declare abstract class ConsumerShell<Delivered extends Delivery = Delivery> implements ConsumerApi {
    #private;
    readonly topic: string;
    readonly consumer: string;
    constructor(topic: string, consumer: string, clock: Clock, ackTimeoutMs: number, order?: HandlerOrder);
    [Symbol.asyncIterator](): AsyncIterableIterator<Delivered>;
    run(handler: EventHandler, options?: RunOptions): Promise<void>;
    idle(options?: IdleOptions): Promise<void>;
    close(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
    protected get usesRun(): boolean;
    protected get serverTimeoutMs(): number;
    protected comesAgain({ attempt }: Delivery, { maxAttempts }: ConsumerOptions): boolean;
    protected abstract nextDelivery(): Promise<IteratorResult<Delivered, undefined>>;
    protected abstract waitUntilIdle(waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void>;
    protected abstract closeNow(): Promise<void>;
}
declare function consumerClosedError(): GoetheError;
type BatchOperation = ({
    type: "put";
    key: unknown;
    value: unknown;
} & OperationOptions) | ({
    type: "del";
    key: unknown;
} & OperationOptions);
interface CursorCommitOptions {
    operations?: readonly BatchOperation[] | undefined;
}
interface OwnCursorOptions extends CursorOptions {
    session?: number | undefined;
    point?: string | undefined;
}
declare function checkCursor(topics: ReadTopics, consumer: string, hold: unknown): CursorTopics;
declare function checkReference(event: EventReference, topics: string): EventReference;
interface OwnCursorsOptions extends CursorsOptions {
    prefix?: string | undefined;
    over?: string | undefined;
    among?: readonly TopicSelector[] | undefined;
}
declare function checkCursors(options: CursorsOptions): CursorsOptions & {
    limit: number;
};
export { ConsumerShell as C, checkCursors as a, checkReference as b, checkCursor as c, consumerClosedError as d };
export type { BatchOperation as B, OwnCursorOptions as O, CursorCommitOptions as e, OwnCursorsOptions as f };
