import { D as DatabaseSnapshot, a as Database } from "./database-CPvm8V9p.js";
import { K as KeyRange } from "./keyspace-CMZSF06z.js";
declare class ReadGeneration {
    open: number;
    onEmpty: (() => void) | undefined;
    end(): void;
}
declare class OpenReads {
    #private;
    snapshots: number;
    begin(): ReadGeneration;
    watch(snapshot: DatabaseSnapshot): DatabaseSnapshot;
    ended(): Promise<void>;
}
type StoreEntry = [
    key: Uint8Array,
    value: Uint8Array
];
type ReadSource = Pick<Database, "supports" | "get" | "getMany" | "iterator">;
interface ScanOptions {
    reverse?: boolean;
    limit?: number;
    keysOnly?: boolean;
    needed?: number | undefined;
    neededBytes?: number | undefined;
    step?: {
        readonly next: number;
    } | undefined;
    borrows?: boolean | undefined;
    bytesAtATime?: number | undefined;
    snapshot?: DatabaseSnapshot | undefined;
}
declare class StoreScan {
    #private;
    readonly isBorrowing: boolean;
    constructor(root: ReadSource, range: KeyRange, options: ScanOptions, reads: OpenReads, countRead: () => void);
    peek(): Promise<StoreEntry | undefined>;
    next(): Promise<StoreEntry[]>;
    close(): Promise<void>;
    batches(): AsyncGenerator<StoreEntry[], void, undefined>;
    [Symbol.asyncIterator](): AsyncGenerator<StoreEntry, void, undefined>;
}
export { OpenReads as O, StoreScan as b };
export type { StoreEntry as S, ScanOptions as a };
