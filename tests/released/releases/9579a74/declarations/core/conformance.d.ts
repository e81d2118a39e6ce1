import { E as EventLogOptions, a as EventLogApi } from "./options-BTG2by5F.js";
import { D as Database } from "./errors-D7LXlVQk.js";
import { ManualClock } from "./testing.js";
import "./clock-9CJvtKIW.js";
type Trait = "clock" | "reopen" | "embedded";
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
export { type ConformanceOptions, type DeclaredTest, type OpenOptions, type OpenedLog, type StoreConformanceOptions, type TestFunctions, type TestStore, type Trait, collectTests, eventLogConformance, storeConformance };
