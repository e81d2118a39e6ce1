/**
 * The socket of the owner. It is always in the directory of the log, so only those who may write there can
 * put one in its place. Each owner has a new name, so a name never leads to a later owner. On Windows, an
 * empty file of that name stands for a named pipe.
 */
import { randomBytes } from 'node:crypto'
import {
  chmodSync,
  lchownSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'

const isWindows = process.platform === 'win32'

/** macOS has 104 bytes for the path of a socket, and Linux 108. Node.js cuts off a longer one. */
const pathBytesMax = 100

export function newSocketName(): string {
  return `goethe.${randomBytes(8).toString('hex')}.sock`
}

export function socketNames(directory: string): string[] {
  return readdirSync(directory).filter((name) => /^goethe\.[0-9a-f]{16}\.sock$/.test(name))
}

/** Lets other processes find a socket that listens, and lets those connect who may write the directory. */
export function publishSocket(directory: string, name: string): void {
  const path = join(directory, name)
  if (isWindows) return writeFileSync(path, '')
  admitWriters(directory, path)
  try {
    // LevelDB lets only its creator write this file, so no other user could take over.
    admitWriters(directory, join(directory, 'LOCK'), 0o644)
  } catch {
    // The file belongs to another user.
  }
}

function admitWriters(directory: string, path: string, modeMin = 0o600): void {
  // `chmod` would follow a link out of the directory.
  if (lstatSync(path).isSymbolicLink()) return
  const { uid, gid, mode } = statSync(directory)
  // Only root may give a file away. Other users may choose one of their groups.
  const hasGroup = changeOwner(path, uid, gid) || changeOwner(path, -1, gid)
  const ofGroup = hasGroup && (mode & 0o030) === 0o030 ? 0o060 : 0
  const ofOthers = (mode & 0o003) === 0o003 ? 0o066 : 0
  chmodSync(path, modeMin | ofGroup | ofOthers)
}

function changeOwner(path: string, uid: number, gid: number): boolean {
  try {
    lchownSync(path, uid, gid)
    return true
  } catch {
    return false
  }
}

/**
 * Gives the sockets of a directory paths that are short enough. If the directory's path is too long, it uses a link in
 * /tmp. On Linux, callers pass a path in /proc, which is always short.
 */
export class SocketPaths {
  readonly #directory: string
  #shortcut: { readonly path: string; remove(): void } | undefined

  constructor(directory: string) {
    this.#directory = directory
  }

  /** The path is valid in this process until `close`. */
  pathOf(name: string): string {
    if (isWindows) return `\\\\.\\pipe\\${name}`
    const path = join(this.#directory, name)
    // grpc-js reads the path as a URI, which cannot have a line break.
    if (Buffer.byteLength(path) <= pathBytesMax && /^.+$/.test(path)) return path
    this.#shortcut ??= this.#link()
    return join(this.#shortcut.path, name)
  }

  close(): void {
    this.#shortcut?.remove()
    this.#shortcut = undefined
  }

  #link(): { path: string; remove(): void } {
    // The folder is new and private, so no other user can replace the link. TMPDIR may be too long.
    const folder = mkdtempSync('/tmp/goethe-')
    const path = join(folder, 'log')
    symlinkSync(this.#directory, path)
    return { path, remove: () => rmSync(folder, { recursive: true, force: true }) }
  }
}
