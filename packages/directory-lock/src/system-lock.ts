/**
 * The lock of the operating system on an open file: F_OFD_SETLK on Linux, flock on macOS,
 * LockFileEx on Windows. Node.js offers none of them, so a native addon takes the lock.
 */
import { dirname, isAbsolute } from 'node:path'

export interface SystemLock {
  /** Returns false if another open file has the lock. */
  take(file: number, isExclusive?: boolean): boolean
  release(file: number): void
}

/** The addon of fs-native-extensions. Both functions throw the errors of the operating system. */
interface Addon {
  tryLock(file: number, offset: number, length: number, isExclusive: boolean): void
  unlock(file: number, offset: number, length: number): void
}

/** The error codes that say that the lock is taken. */
const heldCodes: ReadonlySet<string | undefined> = new Set(['EAGAIN', 'EACCES', 'EBUSY'])

class NativeLock implements SystemLock {
  readonly #addon: Addon

  constructor(addon: Addon) {
    this.#addon = addon
  }

  take(file: number, isExclusive = true): boolean {
    try {
      this.#addon.tryLock(file, 0, 0, isExclusive)
      return true
    } catch (error) {
      // Some network file systems do not support this lock. Then only LevelDB's own lock protects
      // the store.
      return !heldCodes.has((error as NodeJS.ErrnoException).code)
    }
  }

  release(file: number): void {
    try {
      this.#addon.unlock(file, 0, 0)
    } catch {
      // The file had no lock.
    }
  }
}

/**
 * Used without the addon. A second lock is then prevented only within this process, by the checks of
 * `lock-directory.ts`.
 */
const noLock: SystemLock = { take: () => true, release: () => undefined }

const code = 'GOETHE_WEAK_LOCK'
let hasWarned = false
/** Each opening asks for the lock a dozen times, and Node.js would search its folders for the addon each time. */
let nativeLock: NativeLock | undefined

/** False without the addon. A lock then keeps no other process out. */
export function hasSystemLock(): boolean {
  return systemLock() !== noLock
}

export function systemLock(): SystemLock {
  // Bun and Deno can load the addon, but crash when it calls functions of libuv that they lack. They get no
  // warning, because no installation would help.
  if ('bun' in process.versions || 'deno' in process.versions) return noLock
  // npm only warns of an old version. The addon would end Node.js 20 with a segmentation fault, and early releases of
  // Node.js 26 do not tell the free space of a disk.
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
  if (major < 26 || (major === 26 && minor < 15))
    throw new Error(`Goethe needs Node.js 26.15 or newer, and this is ${process.versions.node}`)
  try {
    return (nativeLock ??= new NativeLock(loadAddon()))
  } catch (error) {
    if (!hasWarned && !isSilenced()) warn(error as Error)
    hasWarned = true
    return noLock
  }
}

function loadAddon(): Addon {
  // In a CommonJS bundle, only `__filename` tells where the code is. With `node -e`, it is no path.
  const here =
    typeof __filename === 'string' && isAbsolute(__filename) ? __filename : import.meta.url
  // The addon's own loader finds nothing on Alpine, although the addon for Linux runs there too.
  const target = `${process.platform}-${process.arch}`
  // webpack would rewrite an imported `createRequire`.
  const load = process.getBuiltinModule('node:module').createRequire(here)
  return load(`${addonFolder(load)}/prebuilds/${target}/fs-native-extensions.node`) as Addon
}

/** The package does not export its binaries, so this finds them by its manifest. */
function addonFolder(load: NodeJS.Require): string {
  try {
    return dirname(load.resolve('fs-native-extensions/package'))
  } catch {
    // The standalone output of Next.js has the binaries without the manifest.
    return 'fs-native-extensions'
  }
}

/** Core depends on this package, so this cannot call the function of that name in core's warn.ts. */
function isSilenced(): boolean {
  const state = Reflect.get(globalThis, Symbol.for('@goethe/core/warnings')) as
    | { silenced: Set<string[]> }
    | undefined
  const lists = [...(state?.silenced ?? []), process.env['GOETHE_SILENCE_WARNINGS']]
  return lists.some((list) => list?.includes(code))
}

function warn({ message }: Error): void {
  process.emitWarning(
    'The package fs-native-extensions cannot be loaded, so another process may be able to open a log ' +
      'that is open here once this process has copied its directory. A bundle needs the package ' +
      `installed beside it. The reason: ${message.split('\n', 1)[0]}`,
    { code },
  )
}
