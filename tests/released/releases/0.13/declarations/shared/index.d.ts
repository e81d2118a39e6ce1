import { Socket } from "node:net";
import { OpenLogOptions } from "@goethe/store";
import { EventLogApi, RetryApi } from "@goethe/core";
interface ConsolePort extends AsyncDisposable {
    readonly link: URL;
    readonly singleUseLink: URL;
    close(): Promise<void>;
}
interface Upstream {
    token(): string;
    connect(isAbandoned: () => boolean): Promise<Socket>;
    close(): Promise<void>;
}
declare function openGuardedPort(upstream: Upstream, port: number): Promise<ConsolePort>;
interface SharedLogOptions extends Omit<OpenLogOptions, "readOnly"> {
    isTool?: boolean | undefined;
}
interface ConsolePortOptions extends SharedLogOptions {
    port?: number | undefined;
}
declare function openConsolePort(directory: string, { port, ...options }?: ConsolePortOptions): Promise<ConsolePort>;
interface SharedLog extends EventLogApi, RetryApi {
    readonly id: string;
    readonly isOwner: boolean;
}
declare function openSharedLog(directory: string, options?: SharedLogOptions): Promise<SharedLog>;
export { openConsolePort, openGuardedPort, openSharedLog };
export type { ConsolePort, ConsolePortOptions, SharedLog, SharedLogOptions, Upstream };
