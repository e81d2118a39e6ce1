export { OpenLogOptions as StoreOptions, openLog as openStore } from "@goethe/store";
type DiskSpace = (directory: string) => Promise<{
    freeBytes: number;
    totalBytes: number;
}>;
declare const diskSpace: DiskSpace;
export { diskSpace };
export type { DiskSpace };
