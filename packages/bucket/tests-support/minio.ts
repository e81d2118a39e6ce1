/** A real MinIO on the loopback address, with the bucket `goethe`. scripts/programs/conda-programs.ts installs it. */
import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { freePort } from '../../core/tests-support/free-ports.js'

export interface Minio extends AsyncDisposable {
  readonly port: number
  /** The options of `bucket` for a prefix. */
  place(prefix: string): {
    url: string
    endpoint: string
    region: string
    credentials: { accessKeyId: string; secretAccessKey: string }
  }
}

/** `directory` keeps the objects. The server ends with this process. */
export async function startMinio(program: string, directory: string): Promise<Minio> {
  await mkdir(join(directory, 'data', 'goethe'), { recursive: true })
  const port = await freePort()
  const endpoint = `http://127.0.0.1:${port}`
  const credentials = { accessKeyId: 'goethe', secretAccessKey: randomUUID() }
  const env = {
    HOME: directory,
    MINIO_ROOT_USER: credentials.accessKeyId,
    MINIO_ROOT_PASSWORD: credentials.secretAccessKey,
    // The server contacts nobody.
    AWS_EC2_METADATA_DISABLED: 'true',
    MINIO_UPDATE: 'off',
    MINIO_CALLHOME_ENABLE: 'off',
    MINIO_BROWSER: 'off',
  }
  const args = ['server', '--quiet', '--address', `127.0.0.1:${port}`, join(directory, 'data')]
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'pipe'] })
  const kill = (): void => void child.kill('SIGKILL')
  process.once('exit', kill)
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => (output = `${output}${text}`.slice(-2000)))
  await once(child, 'spawn')
  const ended = once(child, 'exit')
  const isReady = (): Promise<boolean> =>
    fetch(`${endpoint}/minio/health/cluster`, { method: 'HEAD' }).then(
      ({ ok }) => ok,
      () => false,
    )
  while (!(await isReady())) {
    if ((child.exitCode ?? child.signalCode) !== null) throw new Error(`MinIO has ended: ${output}`)
    await delay(50)
  }
  return {
    port,
    place: (prefix) => ({
      url: `s3://goethe/${prefix}`,
      endpoint,
      region: 'us-east-1',
      credentials,
    }),
    async [Symbol.asyncDispose]() {
      process.off('exit', kill)
      kill()
      await ended
    },
  }
}
