/**
 * Keeps other users of the machine out of a new log. LevelDB chooses the mode of its files itself, so the directory
 * has to protect them. The umask decides about the group, which may share the log.
 */
import { chmod, stat } from 'node:fs/promises'

/** The mode of a new directory, before the umask. */
export const privateDirectoryMode = 0o770

const othersWrite = 0o002
const setGroupId = 0o2000

/**
 * Takes the permissions of other users from an existing directory that is about to get a log. A directory that all
 * users may write stays as it is, because no usual umask makes one by accident.
 */
export async function closeToOthers(directory: string): Promise<void> {
  if (process.platform === 'win32') return
  const { mode, gid } = await stat(directory)
  if ((mode & 0o007) === 0 || (mode & othersWrite) !== 0) return
  // The system would clear the setgid bit, with which a group shares the log.
  const isInGroup = process.geteuid!() === 0 || process.getgroups!().includes(gid)
  if ((mode & setGroupId) !== 0 && !isInGroup) return
  // Only the owner may change the mode, and some file systems have none.
  await chmod(directory, mode & 0o7770).catch(() => undefined)
}
