import { RepairOptions, RepairReport } from "@goethe/store";
declare function repairLog(directory: string, options: RepairOptions): Promise<RepairReport>;
export { repairLog };
