import { LogEvent, BasicLogApi } from "@goethe/core";
interface EventSpanOptions {
    consumer?: string | undefined;
}
declare function withEventSpan<Result>(events: LogEvent | readonly LogEvent[], work: () => Result | Promise<Result>, { consumer }?: EventSpanOptions): Promise<Result>;
declare function withTracing<Log extends BasicLogApi>(log: Log): Log;
export { withEventSpan, withTracing };
export type { EventSpanOptions };
