import { Interval, LogFeature, LogEvent, DisposableReader, BlockRange, ConsumerApi, OwnDelivery, CursorApi, Position, EventReference, CursorOptions, EventLogApi, RetryApi, LogBucket, LogStatus, EventShape, ReadTopics, ReadOptions, EventOf, ConsumerOptions, OwnCursorsOptions, CursorDescription, OwnErasureOptions, OwnReplayOptions, ReplayResult, DeadLetterAction, Clock, EventLog } from "@goethe/core";
import { z } from "zod";
import { DiskSpace } from "./store.js";
export { diskSpace } from "./store.js";
import { PeerCertificate, DetailedPeerCertificate } from "node:tls";
import { DestinationStream, Logger } from "pino";
export { Logger } from "pino";
import { Attendance } from "@goethe/core/internal";
import { IncomingMessage, ServerResponse, OutgoingHttpHeader } from "node:http";
import { PostgresLog } from "@goethe/postgres";
import { Http2ServerRequest, Http2ServerResponse } from "node:http2";
import { Socket } from "node:net";
export { OpenLogOptions as StoreOptions, openLog as openStore } from "@goethe/store";
import "@goethe/cluster/repair";
declare const jwtAlgorithms: readonly [
    "RS256",
    "RS384",
    "RS512",
    "PS256",
    "PS384",
    "PS512",
    "ES256",
    "ES384",
    "ES512",
    "EdDSA"
];
interface TokenConfig {
    name: string;
    sha256: string;
    grants: GrantConfig[];
}
interface JwtConfig {
    issuer: string;
    audience: string;
    jwksUrl: string;
    nameClaim: string;
    grantsClaim: string;
    grants: GrantConfig[];
    algorithms: JwtAlgorithm[];
    clockToleranceMs: number;
}
interface CertificateConfig {
    subject: string;
    name?: string | undefined;
    grants: GrantConfig[];
}
interface GrantConfig {
    topics: string;
    rights: ("read" | "append" | "consume" | "admin")[];
}
type JwtAlgorithm = (typeof jwtAlgorithms)[number];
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
    expiresAtMs?: number | undefined;
}
declare const everybody: Identity;
type CallHeaders = Readonly<Record<string, string | readonly string[] | undefined>>;
type ClientCertificate = PeerCertificate | DetailedPeerCertificate;
type Identify = (headers: CallHeaders, certificate: ClientCertificate | undefined, address: () => string) => Promise<Identity>;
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
    settings?: object | undefined;
    otherEnv?: readonly string[] | undefined;
}
interface Config {
    data: string;
    durability: "fsync" | "os" | "bucket";
    index: {
        interval: Interval | undefined;
    };
    eventBytesMax: number;
    queueBytesMax: number;
    trustClock: boolean;
    holdScheduled?: boolean;
    format?: {
        hold: boolean;
        allow: readonly LogFeature[];
    };
    bucket?: {
        url: string | undefined;
        endpoint: string | undefined;
        region: string | undefined;
        virtualHost?: boolean;
        instanceRole?: boolean;
        intervalMs: number;
        historyMs: number;
        takeOver: boolean;
        replica: boolean;
    };
    postgres?: {
        url: string | undefined;
        schema: string;
        createSchema: boolean;
        poolSize: number;
        pollIntervalMs: number;
    };
    grpc: {
        host: string;
        port: number;
    };
    http: {
        host: string;
        port: number;
        allowedOrigins: string[];
        publicMetrics: boolean;
        console: boolean;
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
    legacySharing?: boolean;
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
declare function createLogger({ level, format }: Config["log"], destination?: DestinationStream): Logger;
interface ServedLog extends EventLogApi, RetryApi {
    readonly id: string;
    readonly bucket?: LogBucket | undefined;
    status(): LogStatus;
    confirm(): Promise<void>;
    read<Shape extends EventShape = never>(topics: ReadTopics, options?: ReadOptions): BlockReader<EventOf<Shape>>;
    cursor(topics: ReadTopics, consumer: string, options?: ServedCursorOptions): ServedCursor;
    consumer(topics: ReadTopics, consumer: string, options?: ConsumerOptions): ServedConsumer;
    cursors(options?: OwnCursorsOptions): Promise<CursorDescription[]>;
    waitForErasure(options?: OwnErasureOptions): Promise<void>;
    replayDeadLetters(topic: string, options?: OwnReplayOptions): Promise<ReplayResult>;
    settleDeadLetter(topic: string, id: bigint, action: DeadLetterAction, within?: OwnReplayOptions["within"]): Promise<boolean>;
}
interface BlockReader<Event = LogEvent> extends DisposableReader<Event> {
    blocks(): AsyncIterableIterator<BlockRange[]>;
    readonly hasTornBlocks?: boolean;
}
interface ServedCursorOptions extends CursorOptions {
    session?: number | undefined;
    point?: string | undefined;
}
interface ServedCursor extends CursorApi {
    readonly session: number | undefined;
    begin(from?: Position): Promise<EventReference>;
    startsAnew?(): Promise<boolean>;
    saveStart?(from: Position): Promise<void>;
}
interface ServedConsumer extends ConsumerApi {
    [Symbol.asyncIterator](): AsyncIterableIterator<OwnDelivery>;
    take(countMax: number): Promise<OwnDelivery[]>;
    reserve(countMax: number): Promise<OwnDelivery[]>;
    attend?(attendance: Attendance): void;
    interrupt?(): void;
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
    waitsForStart?: boolean;
} & StoreTrouble) | ({
    type: "failed";
} & StoreTrouble) | {
    type: "closed";
};
interface StoreTrouble {
    reason: string;
    cause?: string;
}
interface Address {
    host: string;
    port: number;
}
interface Server extends AsyncDisposable {
    readonly addresses: {
        readonly grpc: Address;
        readonly http: Address;
    };
    readonly logger: Logger;
    readonly log: ServedLog;
    readonly storeState: StoreState;
    readonly stopped: Promise<Error | undefined>;
    reload(config: Config): void;
    stop(options?: {
        deadlineMs?: number;
    }): Promise<void>;
}
interface ServerDependencies {
    clock?: Clock | undefined;
    logger?: Logger | undefined;
    space?: DiskSpace | undefined;
    openLog?: (() => Promise<EventLog>) | undefined;
    postgresOptions?: {
        clock?: Clock | undefined;
        retentionIntervalMs?: number | undefined;
    } | undefined;
    identify?: Identify | undefined;
    logFor?: ((log: ServedLog, identity: Identity) => ServedLog) | undefined;
}
declare function startServer(config: Config, dependencies?: ServerDependencies): Promise<Server>;
interface Caller {
    readonly name: string;
    readonly grants: readonly Grant[];
}
type Verdict = boolean | Caller | null | undefined;
type Authorize<Request> = (request: Request) => Verdict | PromiseLike<Verdict>;
type Some<Group> = {
    readonly [Key in keyof Group]?: (Key extends "grants" ? readonly Grant[] : Group[Key] extends number ? number | string : Readonly<Group[Key]>) | undefined;
};
interface ServeSettings {
    grpc?: Some<Config["grpc"]> | undefined;
    http?: Some<Config["http"]> | undefined;
    insecure?: boolean | undefined;
    tls?: Some<Config["tls"]> | undefined;
    auth?: {
        tokens?: readonly Some<TokenConfig>[] | undefined;
        jwt?: Some<JwtConfig> | undefined;
        certificates?: readonly Some<CertificateConfig>[] | undefined;
    } | undefined;
    limits?: Some<Config["limits"]> | undefined;
    keepalive?: Some<Config["keepalive"]> | undefined;
    shutdown?: Some<Config["shutdown"]> | undefined;
    log?: Some<Config["log"]> | undefined;
    legacy?: boolean | undefined;
    legacySharing?: boolean | undefined;
}
interface HandlerSettings extends Pick<ServeSettings, "shutdown" | "log"> {
    limits?: Some<Omit<Config["limits"], "connectionsMax" | "streamsPerConnection" | "failedAttemptsPerMinute">> | undefined;
    keepalive?: ServeSettings["keepalive"];
}
type ServableLog = EventLog | PostgresLog;
type WrappedLog = Pick<ServableLog, "id" | "status" | "close">;
type RawRequest = IncomingMessage | Http2ServerRequest;
type RawResponse = ServerResponse | Http2ServerResponse;
type AnyRequest = RawRequest | {
    readonly raw: RawRequest;
} | {
    readonly req: RawRequest;
};
type AnyResponse = RawResponse | Reply;
interface Reply {
    readonly raw: RawResponse;
    hijack(): unknown;
    getHeaders(): Record<string, OutgoingHttpHeader | undefined>;
}
interface HandlerOptions<Request = IncomingMessage> extends HandlerSettings {
    authorize: Authorize<Request>;
    basePath?: string | undefined;
}
interface Handler<Request = IncomingMessage> extends AsyncDisposable {
    (request: Request & AnyRequest, response: AnyResponse, next?: () => void): void;
    readonly fetch: (request: Request & globalThis.Request) => Promise<Response>;
    close(): Promise<void>;
}
type AnyIfIgnored<Given> = [
    Given
] extends [
    Authorize<unknown>
] ? unknown : never;
declare function createHandler<Request = IncomingMessage, Given = unknown>(log: ServableLog | WrappedLog, options: HandlerOptions<Request> & {
    authorize: Given;
}): Promise<Handler<Request | AnyIfIgnored<Given>>>;
interface LogServer extends AsyncDisposable {
    readonly addresses: {
        readonly grpc: Address;
        readonly http: Address;
    };
    stop(options?: {
        deadlineMs?: number;
    }): Promise<void>;
}
declare function serve(log: ServableLog | WrappedLog, settings?: ServeSettings): Promise<LogServer>;
interface SocketServerOptions {
    readonly directory: string;
    readonly eventBytesMax: number;
    readonly clock: Clock;
    admits(token: string): boolean;
}
interface SocketServer {
    acceptGrpc(socket: Socket): void;
    acceptHttp(socket: Socket): Promise<void>;
    stop(deadlineMs: number): Promise<void>;
}
declare function serveSockets(log: EventLog, { directory, eventBytesMax, clock, admits }: SocketServerOptions): Promise<SocketServer>;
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
declare function runUntilSignal(server: Pick<Server, "stop" | "logger"> & Partial<Pick<Server, "stopped">>, source?: SignalSource): Promise<void>;
export { ConfigError, DiskSpace, createHandler, createLogger, defaultConfig, describeClusterMetrics, everybody, expectationOf, hashToken, loadConfig, newToken, printConfig, readConfig, runUntilSignal, serve, serveSockets, settings, startServer };
export type { Address, AuthConfig, Authorize, BlockReader, CallHeaders, Caller, CertificateConfig, ClientCertificate, Config, ConfigSources, Grant, GrantConfig, Handler, HandlerOptions, HandlerSettings, Identify, Identity, JwtConfig, Kind, LogLevel, LogServer, Reply, Right, ServableLog, ServeSettings, ServedConsumer, ServedCursor, ServedCursorOptions, ServedLog, Server, ServerDependencies, Setting, SignalSource, SocketServer, SocketServerOptions, StoreState, StoreTrouble, TokenConfig, WrappedLog };
