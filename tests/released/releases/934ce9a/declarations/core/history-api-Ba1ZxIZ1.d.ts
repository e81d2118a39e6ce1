import { R as ReadTopics } from "./errors-kJeBFqHA.js";
interface HistoryOptions {
    at?: bigint | undefined;
    includes?: string | undefined;
    of?: ReadTopics | undefined;
}
interface HistoryResult {
    point: string;
    includes: boolean | undefined;
    removals?: string | undefined;
}
export type { HistoryOptions as H, HistoryResult as a };
