import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runCommand } from '../src/run-command'

const source = fileURLToPath(new URL('../everyday/slow-sync.c', import.meta.url))

/** The environment of a process in which each sync takes 1 ms longer, as on a network disk. */
export async function slowSync(directory: string): Promise<Record<string, string>> {
  if (process.platform !== 'linux') throw new Error('The slower sync needs Linux')
  const library = resolve(directory, 'slow-sync.so')
  if (!existsSync(library))
    await runCommand('cc', ['-O2', '-shared', '-fPIC', source, '-o', library, '-ldl'])
  return { LD_PRELOAD: library }
}
