import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runCommand } from './run-command'

const peers = fileURLToPath(new URL('../peers', import.meta.url))

/**
 * Installs the peers that are missing or have another version, and resolves with their versions.
 * Needs only the npm registry: install scripts are off, because better-sqlite3, lmdb and hypercore
 * include their native libraries, and `buildSqlite3` builds sqlite3 from the sources in its package.
 * Reports errors instead of throwing, so that the benchmark can run without a peer.
 */
export async function installPeers(
  report: (line: string) => void,
): Promise<Record<string, string>> {
  try {
    if (!isInstalled()) {
      report('Installing the peers (once)')
      await runCommand('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], peers)
    }
  } catch (error) {
    report(`Some peers may be missing: ${messageOf(error)}`)
  }
  return readManifest(peers).dependencies!
}

/** Builds sqlite3, on which emmett-sqlite runs, unless it already works. */
export async function buildSqlite3(report: (line: string) => void): Promise<void> {
  try {
    if (await works("new (require('sqlite3').Database)(':memory:').close()")) return
    report('Building sqlite3 from source (once; a minute or two)')
    await runCommand('npm', ['run', 'rebuild'], join(peers, 'node_modules/sqlite3'))
  } catch (error) {
    report(`sqlite3 cannot be built: ${messageOf(error)}`)
  }
}

function isInstalled(): boolean {
  const { dependencies } = readManifest(peers)
  return Object.entries(dependencies ?? {}).every(([name, version]) => {
    try {
      return readManifest(join(peers, 'node_modules', name)).version === version
    } catch {
      return false
    }
  })
}

/**
 * Runs the program in another process, because a library that was built for another Node.js may
 * crash the process.
 */
async function works(program: string): Promise<boolean> {
  return runCommand(process.execPath, ['-e', program], peers).then(
    () => true,
    () => false,
  )
}

function readManifest(folder: string): { version: string; dependencies?: Record<string, string> } {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
}

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error))
