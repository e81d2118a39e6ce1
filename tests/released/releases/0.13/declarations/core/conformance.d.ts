import { EventLogApi } from "./engine.js";
import { AnyDatabase } from "./index.js";
import { EventLogOptions } from "./index.js";
import { ManualClock } from "./testing.js";
import "./read-api-CKI4iON8.js";
import "./errors-DpqNbtks.js";
import "./event-query-CbioObqY.js";
import "./clock-CQl-z6gy.js";
import "./features--eTYX_To.js";
type Trait = "clock" | "reopen" | "inProcess" | "embedded";
type Lacking = "verify" | "transfer";
type OpenOptions = Omit<EventLogOptions, "clock"> & {
    clock: ManualClock;
};
interface OpenedLog {
    log: EventLogApi;
    database?: AnyDatabase;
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
    database: AnyDatabase;
    reopen?(): AnyDatabase;
    remove?(): Promise<void>;
}
interface StoreConformanceOptions extends TestFunctions {
    name: string;
    store(): TestStore | Promise<TestStore>;
}
declare function storeConformance({ store, ...rest }: StoreConformanceOptions): void;
export { collectTests, eventLogConformance, storeConformance };
export type { ConformanceOptions, DeclaredTest, Lacking, OpenOptions, OpenedLog, StoreConformanceOptions, TestFunctions, TestStore, Trait };
