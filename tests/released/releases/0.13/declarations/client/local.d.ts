import { EventLogApi } from "@goethe/core";
import { L as LocalServer } from "./server-status-DAYofDzP.js";
import { ServerStatus } from "./index.js";
import "@goethe/core/internal";
interface LocalClient extends EventLogApi {
    readonly isQuiet: boolean;
    status(): Promise<ServerStatus>;
    on(event: "reconnect", listener: () => void): unknown;
}
declare function connectLocal(local: LocalServer, token: string): LocalClient;
export { connectLocal };
export type { LocalClient };
