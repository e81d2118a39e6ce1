import { type Hash, createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './run.ts'

/** The folder for data that can be created again. A clean install starts without it. */
export const cacheFolder = join(root, 'node_modules/.cache/goethe')

/** `unlessDone` resolves with this if there was nothing to do. */
export const unchanged = 'nothing has changed'

/**
 * Calls `work`, unless it has already run with the same inputs and nobody has changed or removed
 * the outputs since.
 *
 * @param inputs files whose content is compared
 * @param outputs files whose modification time is compared
 * @param stampFolder the folder in which to remember the last run
 */
export async function unlessDone(
  name: string,
  inputs: string[],
  outputs: string[],
  stampFolder: string,
  work: () => Promise<unknown>,
) {
  if (isDone(name, inputs, outputs, stampFolder)) return unchanged
  // The work may miss a file that is saved while it runs, so such a file must count as changed.
  const hash = hashOf(inputs)
  await work()
  const missing = outputs.find((path) => !existsSync(path))
  if (missing !== undefined) throw new Error(`${name} has ended without writing ${missing}`)
  mkdirSync(stampFolder, { recursive: true })
  writeFileSync(stampOf(name, stampFolder), fingerprint(hash, outputs))
  return ''
}

/** Whether `unlessDone` would have nothing to do. */
export function isDone(name: string, inputs: string[], outputs: string[], stampFolder: string) {
  const stamp = stampOf(name, stampFolder)
  return existsSync(stamp) && readFileSync(stamp, 'utf8') === fingerprint(hashOf(inputs), outputs)
}

/** Returns the file that remembers the last run. */
export function stampOf(name: string, stampFolder: string) {
  return join(stampFolder, `${name.replaceAll(/\W+/g, '-')}.stamp`)
}

/** Returns all files in a folder in a stable order, without installed and built ones. */
export function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => name !== 'node_modules' && name !== 'dist')
    .flatMap((entry) => {
      const path = join(folder, entry.name)
      return entry.isDirectory() ? filesIn(path) : [path]
    })
    .sort()
}

function hashOf(inputs: string[]) {
  const hash = createHash('sha256')
  // Native libraries depend on the platform, but not on the version of Node.js. So the version is
  // left out: otherwise `npm test` would install and build again for its tests on the other
  // version.
  hash.update(`${process.platform} ${process.arch}\n`)
  for (const path of inputs) {
    const content = readFileSync(path)
    hash.update(`${path} ${content.length}\n`).update(content)
  }
  return hash
}

/** @param hash the hash of the inputs */
function fingerprint(hash: Hash, outputs: string[]) {
  for (const path of outputs) {
    hash.update(`${path} ${statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 'missing'}\n`)
  }
  return hash.digest('hex')
}
