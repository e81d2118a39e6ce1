import { fileURLToPath } from 'node:url'
import { runCommand } from './run-command'

const script = fileURLToPath(new URL('../../scripts/programs/install-debian.ts', import.meta.url))

/** Installs those of the Debian packages that are missing. Needs root for that. */
export async function installDebian(packages: readonly string[]): Promise<void> {
  await runCommand(process.execPath, [script, ...packages])
}
