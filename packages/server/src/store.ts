/**
 * `@goethe/server/store`: opens the directory of a log without a server. It loads in a fraction of
 * the time of the whole package.
 */
export { diskSpace } from './directory/disk-space.js'
export {
  absolutePath,
  isShared,
  isUnwritable,
  openLog as openStore,
  otherUserError,
  replaceFile,
  syncDirectory,
  syncHandle,
} from '@goethe/store'
export { repairLog } from '@goethe/cluster/repair'
export type { OpenLogOptions as StoreOptions } from '@goethe/store'
