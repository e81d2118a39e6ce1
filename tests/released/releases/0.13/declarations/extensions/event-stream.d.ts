import { LogEvent, ReadTopics, ReadOptions } from "@goethe/core";
interface EventStreamOptions {
    heartbeatMs?: number | undefined;
    beginsAfter?: bigint | undefined;
}
interface EventBatches {
    batches(): AsyncIterableIterator<LogEvent[]>;
}
declare function toEventStream(events: EventBatches, { heartbeatMs, beginsAfter }?: EventStreamOptions): ReadableStream<LogEvent["payload"]>;
interface LiveRequest {
    readonly url?: string | undefined;
    readonly method?: string | undefined;
    readonly headers: {
        get(name: string): string | null;
    } | Readonly<Record<string, string | string[] | undefined>>;
    readonly httpVersionMajor?: number | undefined;
}
interface LiveOptions extends Pick<EventStreamOptions, "heartbeatMs"> {
    from?: "start" | "end" | undefined;
    match?: ReadOptions["match"];
    signal?: ReadOptions["signal"];
}
interface LiveLog {
    seek(topics: ReadTopics, position: "end"): Promise<{
        readonly id: bigint;
    } | undefined>;
    read(topics: ReadTopics, options: ReadOptions): EventBatches;
}
declare function liveResponse(log: LiveLog, topics: ReadTopics, request: LiveRequest, options?: LiveOptions): Promise<Response>;
export { liveResponse, toEventStream };
export type { EventBatches, EventStreamOptions, LiveLog, LiveOptions, LiveRequest };
