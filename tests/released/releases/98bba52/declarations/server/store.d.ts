export { OpenLogOptions as StoreOptions, hasSegments, isShared, openLog as openStore, replaceFile, syncDirectory } from "@goethe/store";
export { repairLog } from "@goethe/cluster/repair";
type DiskSpace = (directory: string) => Promise<{
    freeBytes: number;
    totalBytes: number;
}>;
declare const diskSpace: DiskSpace;
export { diskSpace };
export type { DiskSpace };
