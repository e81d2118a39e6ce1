// Starts a PostgreSQL in a temporary folder, for the demo.
import { execFileSync } from 'node:child_process'
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { installDebian } from './install-debian.ts'

/** Debian keeps the programs of each version in a folder here, outside PATH. */
const debianVersions = '/usr/lib/postgresql'

/**
 * Installs Debian's package if no PostgreSQL is there, and throws a Skip if that is impossible. The server
 * listens only on a socket in its folder. `stop` removes both.
 */
export async function startTemporaryPostgres() {
  if (findPrograms() === undefined) await installDebian(['postgresql'])
  const programs = findPrograms() ?? ''
  const folder = mkdtempSync(join(tmpdir(), 'goethe-postgres-'))
  const data = join(folder, 'data')
  const user = serverUser()
  if (user !== undefined) chownSync(folder, user.uid, user.gid)
  const run = (program: string, ...args: string[]) =>
    execFileSync(join(programs, program), ['--pgdata', data, ...args], {
      ...user,
      cwd: folder,
      stdio: 'pipe',
    })

  run('initdb', '--username=postgres', '--auth=trust', '--encoding=UTF8', '--locale=C', '--no-sync')
  const settings = `-c listen_addresses= -c port=5432 -c "unix_socket_directories=${folder}"`
  run('pg_ctl', '--log', join(folder, 'server.log'), '--options', settings, 'start')
  return {
    address: `postgres://postgres@/postgres?host=${encodeURIComponent(folder)}&port=5432`,
    socket: join(folder, '.s.PGSQL.5432'),
    stop() {
      run('pg_ctl', '--mode=immediate', 'stop')
      rmSync(folder, { recursive: true })
    },
  }
}

function findPrograms() {
  const versions = existsSync(debianVersions) ? readdirSync(debianVersions).sort().reverse() : []
  const folders = [
    ...versions.map((version) => join(debianVersions, version, 'bin')),
    ...(process.env['PATH'] ?? '').split(delimiter),
  ]
  return folders.find((folder) => existsSync(join(folder, 'postgres')))
}

/** PostgreSQL does not run as root. Its package has created a user for it. */
function serverUser() {
  if (process.getuid?.() !== 0) return undefined
  const idOf = (option: string) =>
    Number(execFileSync('id', [option, 'postgres'], { encoding: 'utf8' }))
  return { uid: idOf('-u'), gid: idOf('-g') }
}
