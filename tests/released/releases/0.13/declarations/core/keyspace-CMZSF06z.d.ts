interface KeyRange {
    gt?: Uint8Array;
    gte?: Uint8Array;
    lt?: Uint8Array;
    lte?: Uint8Array;
}
declare const keyspaceNames: readonly [
    "events",
    "commits",
    "index",
    "cursors",
    "topics",
    "producers",
    "labels",
    "meta"
];
type KeyspaceName = (typeof keyspaceNames)[number];
declare const writtenOncePrefixes: readonly string[];
declare class Keyspace {
    readonly name: KeyspaceName;
    readonly prefix: Uint8Array;
    constructor(name: KeyspaceName, parentPrefix: string);
    owns(key: Uint8Array): boolean;
    key(rest: Uint8Array | string): Uint8Array;
    idKey(id: bigint): Uint8Array;
    topicPrefix(topic: Uint8Array | string): Uint8Array;
    topicKey(topic: string, nameBytes: number, id: bigint): Uint8Array;
    blockKeys(names: readonly {
        topic: string;
        lastId: bigint;
    }[]): Uint8Array[];
    nameKey(topic: string, name: string): Uint8Array;
    text(key: Uint8Array): string;
    names(key: Uint8Array): {
        topic: string;
        name: string;
    };
    topic(key: Uint8Array): string;
    topicAndId(key: Uint8Array): {
        topic: string;
        id: bigint;
    };
    range(): KeyRange;
    rangeOf(start: Uint8Array | string): KeyRange;
}
type Keyspaces = Readonly<Record<KeyspaceName, Keyspace>>;
export { keyspaceNames as k, writtenOncePrefixes as w };
export type { KeyRange as K, Keyspaces as a };
