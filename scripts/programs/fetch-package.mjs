import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { npmPack } from '../support/npm-pack.ts'
import { Skip, run } from '../support/run.ts'

/**
 * Fetches an npm package and unpacks it into a folder, unless the folder exists. For packages that
 * are too large to install for everybody. Their versions are pinned where they are used, not in the
 * lockfile.
 *
 * @param {string} folder
 * @param {string} spec the package and its version, as `name@1.2.3`
 * @param {string} integrity the hash of its archive, as the registry reports it
 * @param {(unpacked: string) => Promise<void>} [prepare] completes the package where it is unpacked
 */
export async function fetchPackage(folder, spec, integrity, prepare = async () => undefined) {
  if (existsSync(folder)) return
  // Unpacks into a temporary folder and then renames it, so that an interruption leaves no
  // incomplete package.
  const unpacked = `${folder}.part-${process.pid}`
  mkdirSync(unpacked, { recursive: true })
  try {
    const packed = await npmPack([spec, '--pack-destination', unpacked]).catch((error) => {
      throw new Skip(`npm cannot fetch ${spec}; check the connection to the registry`, {
        cause: error,
      })
    })
    if (packed.integrity !== integrity) {
      throw new Error(
        `${spec} does not match its pinned hash: its integrity is ${packed.integrity}`,
      )
    }
    const archive = join(unpacked, packed.filename)
    await run('tar', ['-xzf', archive, '-C', unpacked, '--strip-components=1'])
    rmSync(archive)
    await prepare(unpacked)
    renameSync(unpacked, folder)
  } finally {
    rmSync(unpacked, { recursive: true, force: true })
  }
}
