import { ClassicLevel } from 'classic-level'
import type { FileProblem } from './damage.js'
import { checkLevelFiles, verifyLevelFiles } from './leveldb/check-files.js'
import { OpenTables } from './leveldb/open-tables.js'

/** abstract-level calls this method, which the declarations of classic-level leave out. */
const { _open: openLevel } = ClassicLevel.prototype as unknown as Pick<PlainLevel, '_open'>

/** The database of a directory without segments. Any `ClassicLevel` can open what it writes. */
export class PlainLevel extends ClassicLevel<Uint8Array, Uint8Array> {
  constructor(location: string, { createIfMissing = true }: { createIfMissing?: boolean } = {}) {
    // LevelDB's default buffer of 4 MiB makes writes of many keys slow.
    const writeBufferSize = 64 * 1024 * 1024
    super(location, {
      keyEncoding: 'view',
      valueEncoding: 'view',
      writeBufferSize,
      createIfMissing,
    })
    this.hooks.postopen.add(() => new OpenTables(this).openAll())
  }

  async _open(options: object): Promise<void> {
    await checkLevelFiles(this.location)
    await openLevel.call(this, options)
  }

  /** Yields the damage in the files of LevelDB. */
  verifyFiles(): AsyncGenerator<FileProblem> {
    return verifyLevelFiles(this.location)
  }
}
