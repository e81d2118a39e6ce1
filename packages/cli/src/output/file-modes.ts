/** Keeps other users of the machine from reading the events in the files that commands write. */
import { type FileHandle, stat } from 'node:fs/promises'

/** The umask decides about the group. */
export const newFileMode = 0o660
export const newDirectoryMode = 0o770

/** The mode with which to create a file that will get this path. If it replaces another one, `keepMode` widens it. */
export async function modeToCreate(path: string): Promise<number> {
  const replaced = await stat(path).catch(() => undefined)
  return replaced?.isFile() === true ? 0o600 : newFileMode
}

/** Gives a new file the group and the mode of the file at this path, if there is one. */
export async function keepMode(file: FileHandle, path: string): Promise<void> {
  const replaced = await stat(path).catch(() => undefined)
  if (replaced === undefined) return
  const { uid, gid } = await file.stat()
  // Another user must not get access by creating the file first.
  const isOwn = replaced.uid === uid
  const mode = isOwn ? replaced.mode & 0o777 : (replaced.mode & newFileMode) | 0o600
  const hasGroup =
    replaced.gid === gid || (isOwn && (await succeeds(file.chown(uid, replaced.gid))))
  // Some file systems have no modes.
  await succeeds(file.chmod(hasGroup ? mode : mode & ~0o070))
}

function succeeds(change: Promise<void>): Promise<boolean> {
  return change.then(
    () => true,
    () => false,
  )
}
