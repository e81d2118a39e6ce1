export { i as isCommitKey, a as isFirstKey, l as logPrefixOf } from "./log-keys-DzDYr0gD.js";
import { Database } from "./index.js";
import { K as KeyRange } from "./keyspace-CMZSF06z.js";
import "./errors-DpqNbtks.js";
import "./event-query-CbioObqY.js";
import "./read-api-CKI4iON8.js";
interface Remnant {
    readonly key: Uint8Array;
    readonly state: "stored" | "outdated" | "deleted" | "absent";
    readonly isDoubtful: boolean;
    readonly isForgotten: boolean;
    readonly vanished?: Remnant;
    read(): Promise<Uint8Array | undefined>;
    readonly proof: {
        readonly length: number;
        readonly checksum: number;
    } | undefined;
    copies(): AsyncIterable<Uint8Array>;
}
interface Remains {
    get(key: Uint8Array): Promise<Remnant>;
    scan(range: KeyRange & {
        reverse?: boolean;
        limit?: number;
    }): AsyncIterable<Remnant>;
    move(from: Uint8Array, to: Uint8Array): Promise<void>;
    restore(entries: readonly (readonly [
        key: Uint8Array,
        value: Uint8Array
    ])[]): Promise<void>;
}
declare function isLogEntry(remnant: Remnant): Promise<boolean>;
interface RepairReport {
    events: number;
    lost: LostEvents[];
    unknown: RepairNote[];
    damage: RepairNote[];
    changes: RepairNote[];
}
interface LostEvents {
    topic: string;
    firstSequence: number;
    lastSequence: number;
}
interface RepairNote {
    message: string;
    file?: string;
    topic?: string;
}
interface RebuildOptions {
    readonly target: Database;
    readonly scratch: Database;
    readonly report: RepairReport;
    readonly at: Date;
    onWrite(entries: number): void;
}
declare function rebuildLog(remains: Remains, options: RebuildOptions): Promise<void>;
export { isLogEntry, rebuildLog };
export type { LostEvents, Remains, Remnant, RepairNote, RepairReport };
