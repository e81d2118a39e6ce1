import { EventLogApi } from "./engine.js";
import { Database } from "./index.js";
import { EventLogOptions } from "./index.js";
import { ManualClock } from "./testing.js";
import "./clock-FYc2PPrx.js";
import "./errors-kJeBFqHA.js";
import "./history-api-Ba1ZxIZ1.js";
import "./waiting-event-CTdWB4t0.js";
import "./event-query-CUAJK4E4.js";
import "./features--eTYX_To.js";
type Trait = "clock" | "reopen" | "inProcess" | "embedded";
type Lacking = "verify" | "transfer";
type OpenOptions = Omit<EventLogOptions, "clock"> & {
    clock: ManualClock;
};
interface OpenedLog {
    log: EventLogApi;
    database?: Database;
    reopen?(options: OpenOptions): Promise<OpenedLog>;
    remove?(): Promise<void>;
}
interface TestFunctions {
    describe(title: string, body: () => void): unknown;
    it(title: string, body: () => Promise<void>): unknown;
}
interface ConformanceOptions extends TestFunctions {
    name: string;
    open(options: OpenOptions): Promise<OpenedLog>;
    traits?: readonly Trait[];
    lacks?: readonly Lacking[];
}
declare function eventLogConformance(options: ConformanceOptions): void;
interface DeclaredTest {
    title: string;
    run(): Promise<void>;
}
declare function collectTests(): TestFunctions & {
    readonly tests: readonly DeclaredTest[];
};
interface TestStore {
    database: Database;
    reopen?(): Database;
    remove?(): Promise<void>;
}
interface StoreConformanceOptions extends TestFunctions {
    name: string;
    store(): TestStore | Promise<TestStore>;
}
declare function storeConformance({ store, ...rest }: StoreConformanceOptions): void;
export { collectTests, eventLogConformance, storeConformance };
export type { ConformanceOptions, DeclaredTest, Lacking, OpenOptions, OpenedLog, StoreConformanceOptions, TestFunctions, TestStore, Trait };
