// Gives a packed package the settings that only its published form has.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { npmPack } from '../support/npm-pack.ts'
import { run } from '../support/run.ts'

/** Packs the contents of a file again with other fields in its package.json. The result goes into the same folder. */
export async function repack(file: string, fields: object) {
  const folder = dirname(file)
  const unpacked = mkdtempSync(join(folder, 'unpacked-'))
  try {
    // GNU tar takes the drive of a Windows path for a host.
    await run('tar', ['-xzf', relative(unpacked, file)], { cwd: unpacked })
    const path = join(unpacked, 'package/package.json')
    const manifest = { ...JSON.parse(readFileSync(path, 'utf8')), ...fields }
    // npm would run `prepare`, which needs the repository, and it would warn about the name.
    delete manifest.scripts
    delete manifest.publishConfig?.name
    writeFileSync(path, `${JSON.stringify(manifest, undefined, 2)}\n`)
    const packed = await npmPack(['--pack-destination', folder], { cwd: dirname(path) })
    return { ...packed, filename: join(folder, packed.filename) }
  } finally {
    rmSync(unpacked, { recursive: true, force: true })
  }
}
