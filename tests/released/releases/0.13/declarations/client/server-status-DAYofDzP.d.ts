import { Clock, Durability, BucketStatus } from "@goethe/core";
import { RunningHandlers } from "@goethe/core/internal";
interface TlsOptions {
    ca?: string | Uint8Array | undefined;
    cert?: string | Uint8Array | undefined;
    key?: string | Uint8Array | undefined;
    serverName?: string | undefined;
}
interface ConnectOptions {
    token?: string | (() => string | Promise<string>) | undefined;
    tls?: boolean | TlsOptions | undefined;
    deadlineMs?: number | undefined;
    connectTimeoutMs?: number | undefined;
    pingTimeoutMs?: number | undefined;
    idempotent?: boolean | undefined;
    inFlightBytesMax?: number | undefined;
    messageBytesMax?: number | undefined;
    streamCalls?: boolean | undefined;
    clock?: Clock | undefined;
    random?: (() => number) | undefined;
}
interface CommonOptions {
    token: ConnectOptions["token"];
    deadlineMs: number;
    connectTimeoutMs: number;
    awaitsServer: boolean;
    idempotent: boolean;
    clock: Clock;
    nowMs: () => number;
    random: () => number;
}
interface LocalServer {
    readonly name: string;
    locate(): Promise<string>;
    isHere?(): boolean;
    readonly handlers?: RunningHandlers;
}
interface CheckedConnectOptions extends CommonOptions {
    local: LocalServer | undefined;
    idleMs: number;
    pingTimeoutMs: number;
    tls: TlsOptions | undefined;
    inFlightBytesMax: number;
    messageBytesMax: number;
    streamCalls: boolean;
}
interface ServerStatus {
    logId: string;
    version: string;
    lastId: bigint;
    durability: Durability;
    indexIntervalMs: number;
    writable: boolean;
    reason: string;
    now: bigint;
    eventBytesMax: number;
    messageBytesMax: number;
    pendingErasures: number;
    bucket?: BucketStatus & {
        warnings: string[];
    };
    postgres?: {
        isReachable: boolean;
        address: string;
        schema: string;
        serverVersion: string;
        schemaVersion: number;
        roundTripMs: number;
        synchronousCommit: string;
        hasSynchronousStandbys: boolean;
        lockWaiters: number;
        lockWaitMs: number;
    };
}
export type { CheckedConnectOptions as C, LocalServer as L, ServerStatus as S, TlsOptions as T, ConnectOptions as a };
