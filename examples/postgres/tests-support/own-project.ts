/** Installs an example that has its own package.json, outside the workspace. */
import { cpSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { root, run } from '../../../scripts/support/run.ts'

/** The install depends on the registry. */
export const installMs = 900_000

export async function installExample(name: string, cwd: string): Promise<void> {
  cpSync(join(import.meta.dirname, '..', name), cwd, { recursive: true })
  const env = {
    ...process.env,
    NODE_EXTRA_CA_CERTS: process.env['GOETHE_TEST_CERTIFICATES_FOR_NPM'],
  }
  const options = ['--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline']
  await run('npm', ['install', ...options], { cwd, env })
  symlinkSync(root, join(cwd, 'node_modules/goethe'), 'junction')
}
