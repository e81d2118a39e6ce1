import { Interval, EventReader, BlockRange, ConsumerApi, OwnDelivery, CursorApi, Position, EventReference, EventLogApi, LogStatus, TopicSelector, ReadOptions, CursorOptions, ConsumerOptions, OwnCursorsOptions, CursorDescription, Clock, EventLog, EventLogOptions } from "@goethe/core";
import { z } from "zod";
import { DestinationStream, Logger } from "pino";
export { Logger } from "pino";
import { PeerCertificate, DetailedPeerCertificate } from "node:tls";
declare const token: z.ZodObject<{
    name: z.ZodString;
    sha256: z.ZodString;
    grants: z.ZodArray<z.ZodObject<{
        topics: z.ZodString;
        rights: z.ZodArray<z.ZodEnum<{
            read: "read";
            append: "append";
            consume: "consume";
            admin: "admin";
        }>>;
    }, z.core.$strict>>;
}, z.core.$strict>;
declare const jwt: z.ZodObject<{
    issuer: z.ZodString;
    audience: z.ZodString;
    jwksUrl: z.ZodString;
    nameClaim: z.ZodDefault<z.ZodString>;
    grantsClaim: z.ZodDefault<z.ZodString>;
    grants: z.ZodDefault<z.ZodArray<z.ZodObject<{
        topics: z.ZodString;
        rights: z.ZodArray<z.ZodEnum<{
            read: "read";
            append: "append";
            consume: "consume";
            admin: "admin";
        }>>;
    }, z.core.$strict>>>;
    algorithms: z.ZodDefault<z.ZodArray<z.ZodEnum<{
        RS256: "RS256";
        RS384: "RS384";
        RS512: "RS512";
        PS256: "PS256";
        PS384: "PS384";
        PS512: "PS512";
        ES256: "ES256";
        ES384: "ES384";
        ES512: "ES512";
        EdDSA: "EdDSA";
    }>>>;
    clockToleranceMs: z.ZodDefault<z.ZodInt>;
}, z.core.$strict>;
declare const certificate: z.ZodObject<{
    subject: z.ZodString;
    name: z.ZodOptional<z.ZodString>;
    grants: z.ZodArray<z.ZodObject<{
        topics: z.ZodString;
        rights: z.ZodArray<z.ZodEnum<{
            read: "read";
            append: "append";
            consume: "consume";
            admin: "admin";
        }>>;
    }, z.core.$strict>>;
}, z.core.$strict>;
type TokenConfig = z.infer<typeof token>;
type JwtConfig = z.infer<typeof jwt>;
type CertificateConfig = z.infer<typeof certificate>;
interface AuthConfig {
    tokens: TokenConfig[];
    jwt: JwtConfig | undefined;
    certificates: CertificateConfig[];
}
type Right = "read" | "append" | "consume" | "admin";
interface Grant {
    topics: string;
    rights: readonly Right[];
}
interface Identity {
    name: string;
    grants: readonly Grant[];
}
declare const everybody: Identity;
declare function newToken(): string;
declare function hashToken(token: string): string;
declare function describeClusterMetrics(): Promise<string>;
interface ConfigSources {
    flags?: Readonly<Record<string, unknown>> | undefined;
    env?: Readonly<Record<string, string | undefined>> | undefined;
    file?: {
        path: string;
        text: string;
    } | undefined;
    otherEnv?: readonly string[] | undefined;
}
interface Config {
    data: string;
    durability: "fsync" | "os";
    index: {
        interval: Interval | undefined;
    };
    eventBytesMax: number;
    queueBytesMax: number;
    grpc: {
        host: string;
        port: number;
    };
    http: {
        host: string;
        port: number;
        allowedOrigins: string[];
        publicMetrics: boolean;
    };
    insecure: boolean;
    tls: {
        cert: string | undefined;
        key: string | undefined;
        clientCa: string | undefined;
        requireClientCert: boolean;
    };
    auth: AuthConfig;
    limits: {
        messageBytesMax: number;
        streamsPerConnection: number;
        connectionsMax: number;
        inFlightBytesPerConnection: number;
        inFlightBytes: number;
        tailsPerTopic: number;
        requestsPerSecond: number;
        failedAttemptsPerMinute: number;
    };
    keepalive: {
        timeMs: number;
        timeoutMs: number;
        idleMs: number;
        handshakeTimeoutMs: number;
    };
    disk: {
        reserveBytes: number;
        checkIntervalMs: number;
    };
    shutdown: {
        deadlineMs: number;
    };
    log: {
        level: LogLevel;
        format: "json" | "text";
    };
    legacy: boolean;
    cluster: {
        mode: "none" | "kubernetes" | "etcd" | "static";
        leader: string | undefined;
        member: string | undefined;
        address: string | undefined;
        url: string | undefined;
        forward: boolean;
        peerHost: string;
        peerPort: number;
        minInSync: number;
        peers: string[];
        dns: string | undefined;
        secretFile: string | undefined;
        tlsCa: string | undefined;
        tlsCert: string | undefined;
        tlsKey: string | undefined;
        electionTimeoutMs: number;
        replicaTimeoutMs: number;
        journalEntries: number;
        journalBytes: number;
        etcdEndpoints: string[];
        etcdKey: string;
        etcdCa: string | undefined;
        etcdCert: string | undefined;
        etcdCertKey: string | undefined;
        etcdUser: string | undefined;
        etcdPasswordFile: string | undefined;
        lease: string;
        service: string;
        kubeconfig: string | undefined;
    };
}
type LogLevel = "trace" | "debug" | "info" | "warn" | "error" | "fatal" | "silent";
declare function readConfig(sources?: ConfigSources): Config;
declare function defaultConfig(changes?: ConfigSources["flags"]): Config;
declare class ConfigError extends Error {
    readonly name = "ConfigError";
    readonly problems: readonly string[];
    constructor(problems: readonly string[]);
}
declare function loadConfig(sources: Omit<ConfigSources, "file"> & {
    path?: string | undefined;
}): Promise<Config>;
declare function printConfig(config: Config): string;
type Kind = {
    type: "text";
    expected?: string;
    placeholder?: string;
    schema?: z.ZodType<string>;
} | {
    type: "count";
    min: number;
    max: number;
    expected?: string;
} | {
    type: "bytes";
    min: number;
    max: number;
} | {
    type: "duration";
    min: number;
    max: number;
} | {
    type: "switch";
} | {
    type: "choice";
    of: readonly string[];
} | {
    type: "list";
    item: z.ZodType<string>;
    expected: string;
} | {
    type: "structure";
    schema: z.ZodType;
    expected: string;
};
declare function expectationOf(kind: Kind): string;
interface Setting {
    readonly key: string;
    readonly kind: Kind;
    readonly default: unknown;
    readonly description: string;
    readonly secret?: readonly string[];
    readonly flag: string;
    readonly env: string;
}
declare function settings(): Setting[];
type DiskSpace = (directory: string) => Promise<{
    freeBytes: number;
    totalBytes: number;
}>;
declare function createLogger({ level, format }: Config["log"], destination?: DestinationStream): Logger;
interface ServedLog extends EventLogApi {
    readonly id: string;
    status(): LogStatus;
    confirm(): Promise<void>;
    read(topics: TopicSelector, options?: ReadOptions): BlockReader;
    cursor(topic: string, consumer: string, options?: ServedCursorOptions): ServedCursor;
    consumer(topic: string, consumer: string, options?: ConsumerOptions): ServedConsumer;
    cursors(options?: OwnCursorsOptions): Promise<CursorDescription[]>;
}
interface BlockReader extends EventReader {
    blocks(): AsyncIterableIterator<BlockRange[]>;
}
interface ServedCursorOptions extends CursorOptions {
    session?: number | undefined;
}
interface ServedCursor extends CursorApi {
    readonly session: number | undefined;
    begin(from?: Position): Promise<EventReference>;
}
interface ServedConsumer extends ConsumerApi {
    [Symbol.asyncIterator](): AsyncIterableIterator<OwnDelivery>;
    take(countMax: number): Promise<OwnDelivery[]>;
}
type StoreState = ({
    type: "open";
} & Partial<StoreTrouble>) | ({
    type: "following";
    leader: string | undefined;
} & Partial<StoreTrouble>) | ({
    type: "read-only";
} & StoreTrouble) | ({
    type: "catching-up";
} & StoreTrouble) | ({
    type: "failed";
} & StoreTrouble) | {
    type: "closed";
};
interface StoreTrouble {
    reason: string;
    cause?: string;
}
type CallHeaders = Readonly<Record<string, string | readonly string[] | undefined>>;
type ClientCertificate = PeerCertificate | DetailedPeerCertificate;
type Identify = (headers: CallHeaders, certificate: ClientCertificate | undefined, address: () => string) => Promise<Identity>;
interface Address {
    host: string;
    port: number;
}
interface ServerDependencies {
    clock?: Clock | undefined;
    logger?: Logger | undefined;
    space?: DiskSpace | undefined;
    openLog?: (() => Promise<EventLog>) | undefined;
    identify?: Identify | undefined;
    logFor?: ((log: ServedLog, identity: Identity) => ServedLog) | undefined;
}
interface Server extends AsyncDisposable {
    readonly addresses: {
        readonly grpc: Address;
        readonly http: Address;
    };
    readonly logger: Logger;
    readonly log: ServedLog;
    readonly storeState: StoreState;
    reload(config: Config): void;
    stop(options?: {
        deadlineMs?: number;
    }): Promise<void>;
}
declare function startServer(config: Config, dependencies?: ServerDependencies): Promise<Server>;
interface StoreOptions extends EventLogOptions {
    create?: boolean | undefined;
}
declare function openStore(directory: string, { create, ...options }?: StoreOptions): Promise<EventLog>;
declare const signals: {
    readonly SIGINT: 2;
    readonly SIGTERM: 15;
};
type Signal = keyof typeof signals;
interface SignalSource {
    on(signal: Signal, listener: (signal: Signal) => void): unknown;
    off(signal: Signal, listener: (signal: Signal) => void): unknown;
    exit(code: number): unknown;
}
declare function runUntilSignal(server: Pick<Server, "stop" | "logger">, source?: SignalSource): Promise<void>;
export { type Address, type AuthConfig, type BlockReader, type CallHeaders, type CertificateConfig, type ClientCertificate, type Config, ConfigError, type ConfigSources, type DiskSpace, type Grant, type Identify, type Identity, type JwtConfig, type Kind, type LogLevel, type Right, type ServedConsumer, type ServedCursor, type ServedLog, type Server, type ServerDependencies, type Setting, type SignalSource, type StoreOptions, type StoreState, type TokenConfig, createLogger, defaultConfig, describeClusterMetrics, everybody, expectationOf, hashToken, loadConfig, newToken, openStore, printConfig, readConfig, runUntilSignal, settings, startServer };
