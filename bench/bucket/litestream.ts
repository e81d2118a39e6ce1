/** Litestream with its default settings. It copies the database of `openSqlite`. */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { promisify } from 'node:util'
import { placeOf } from './distant-bucket'
import { program } from './programs'

/** Litestream contacts only the configured server. */
const env = { AWS_EC2_METADATA_DISABLED: 'true' }

export async function litestreamFor(directory: string, prefix: string) {
  const litestream = await program('litestream')
  const [path, socket, config] = ['events.sqlite', 'control', 'litestream.yml'].map((name) =>
    join(directory, name),
  ) as [string, string, string]
  const { endpoint, region, credentials } = placeOf(prefix)
  const replica = {
    type: 's3',
    bucket: 'goethe',
    path: prefix,
    endpoint,
    region,
    'force-path-style': true,
    'access-key-id': credentials.accessKeyId,
    'secret-access-key': credentials.secretAccessKey,
  }
  const settings = { socket: { enabled: true, path: socket }, dbs: [{ path, replica }] }
  await writeFile(config, JSON.stringify(settings))
  const run = (...args: string[]) => promisify(execFile)(litestream, args, { env })
  return {
    restore: () => run('restore', '-config', config, path),
    async replicate() {
      const child = spawn(litestream, ['replicate', '-config', config], { env, stdio: 'ignore' })
      process.once('exit', () => child.kill('SIGKILL'))
      const ended = once(child, 'exit')
      while (!existsSync(socket) && child.exitCode === null) await setTimeout(10)
      return {
        flush: () => run('sync', '-wait', '-timeout', '300', '-socket', socket, path),
        stop: () => (child.kill(), ended),
      }
    },
  }
}
