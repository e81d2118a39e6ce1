import { OpenLogOptions } from "@goethe/store";
import { EventLogApi } from "@goethe/core";
interface SharedLogOptions extends Omit<OpenLogOptions, "readOnly"> {
    isTool?: boolean | undefined;
}
interface ConsolePort extends AsyncDisposable {
    readonly link: URL;
    readonly singleUseLink: URL;
    close(): Promise<void>;
}
interface ConsolePortOptions extends SharedLogOptions {
    port?: number | undefined;
}
declare function openConsolePort(directory: string, { port, ...options }?: ConsolePortOptions): Promise<ConsolePort>;
interface SharedLog extends EventLogApi {
    readonly id: string;
    readonly isOwner: boolean;
}
declare function openSharedLog(directory: string, options?: SharedLogOptions): Promise<SharedLog>;
export { openConsolePort, openSharedLog };
export type { ConsolePort, ConsolePortOptions, SharedLog, SharedLogOptions };
