export { OpenLogOptions as StoreOptions, absolutePath, hasSegments, isShared, isUnwritable, openLog as openStore, otherUserError, replaceFile, syncDirectory, syncHandle } from "@goethe/store";
export { repairLog } from "@goethe/cluster/repair";
type DiskSpace = (directory: string) => Promise<{
    freeBytes: number;
    totalBytes: number;
}>;
declare const diskSpace: DiskSpace;
export { diskSpace };
export type { DiskSpace };
