// Installs Debian packages that some tests need. Also a command: node scripts/programs/install-debian.ts
// chromium
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { Skip, run } from '../support/run.ts'

/** Packages for tests/nemesis: network namespaces, packet filters, ext4, a C compiler and etcd. */
export const nemesisPackages = [
  'iproute2',
  'nftables',
  'e2fsprogs',
  'gcc',
  'libc6-dev',
  'etcd-server',
]

/**
 * Installs those of the named packages that are missing. Throws a Skip with the reason if that is
 * impossible.
 *
 * @returns the names of the packages that were missing
 */
export async function installDebian(names: string[]): Promise<string[]> {
  if (!existsSync('/usr/bin/dpkg-query')) throw new Skip('this is not a Debian system')
  const missing = []
  for (const name of names) if (!(await isInstalled(name))) missing.push(name)
  if (missing.length === 0) return []

  const what = missing.join(' ')
  if (process.getuid?.() !== 0) throw new Skip(`needs root: apt-get install ${what}`)
  try {
    await aptGet('update')
    await aptGet('install', '--yes', '--no-install-recommends', ...missing)
  } catch (error) {
    const lastLine = String(error).trimEnd().split('\n').at(-1)
    throw new Skip(`apt-get cannot install ${what}: ${lastLine}`, { cause: error })
  }
  return missing
}

async function isInstalled(name: string) {
  // dpkg-query fails for an unknown package.
  const status = await run('dpkg-query', ['--show', '--showformat=${Status}', name]).catch(() => '')
  return status === 'install ok installed'
}

function aptGet(...args: string[]) {
  // Waits for another running apt-get, and asks no questions, because nobody would answer them.
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  return run('apt-get', ['--option', 'DPkg::Lock::Timeout=120', ...args], { env })
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const names = process.argv.slice(2)
  try {
    if (names.length === 0) throw new Skip('name the packages to install')
    const installed = await installDebian(names)
    console.log(
      `Installed now: ${installed.join(' ') || 'nothing, because all packages were there'}`,
    )
  } catch (error) {
    if (!(error instanceof Skip)) throw error
    console.error(`Not installed: ${error.message}`)
    process.exitCode = 1
  }
}
