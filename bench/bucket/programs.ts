import { fileURLToPath } from 'node:url'
import { runCommand } from '../src/run-command'

const script = fileURLToPath(new URL('../../scripts/programs/conda-programs.ts', import.meta.url))

/** Installs a program unless it is there, and resolves with its path. */
export async function program(name: 'minio' | 'litestream'): Promise<string> {
  return (await runCommand(process.execPath, [script, name])).trim()
}
