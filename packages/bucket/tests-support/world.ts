/** Logs in temporary directories that share a bucket in memory, and a manual clock. */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Clock, type EventLog, GoetheError } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { isPackKey } from '@goethe/core/internal/level'
import { logDatabase } from '@goethe/store'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { decodeChanges, textOfKey } from '../src/format/changes.js'
import { type BucketLog, type BucketLogOptions, openBucketLog } from '../src/open-bucket-log.js'
import type { BucketOptions } from '../src/options.js'
import { type RestoreOptions, restoreLog } from '../src/restore.js'
import { type Connection, MemoryObjects } from './memory-objects.js'

export type World = Awaited<ReturnType<typeof newWorld>>

export interface Opening extends Omit<BucketLogOptions, 'bucket'> {
  bucket?: Partial<BucketOptions>
  connection?: Connection
}

export async function newWorld() {
  const folder = await tempFolder()
  const time = manualClock()
  const memory = new MemoryObjects(time)
  const logs: { log: BucketLog; connection: Connection }[] = []
  let restores = 0
  /**
   * Short pauses end at once, without moving the time. So does the wait of `close` for an erasure, which cannot end
   * without the bucket. Work in the background waits for `time`.
   */
  const clock: Clock = {
    now: time.now,
    elapsedMs: time.elapsedMs,
    setTimer(callback, delayMs, kind) {
      if (kind === 'background' || delayMs > 5000) return time.setTimer(callback, delayMs)
      const soon = setImmediate(callback)
      return () => clearImmediate(soon)
    },
  }
  const path = (name: string): string => join(folder.path, name)
  const place = (objects = memory.connect()): BucketOptions => ({ url: objects.url, objects })
  /** Cuts a log off from the bucket, and closes it. */
  const kill = async (log: BucketLog): Promise<void> => {
    logs.find((one) => one.log === log)!.connection.fault = () => killed
    await log.close().catch(() => undefined)
  }
  const killAll = async (): Promise<void> => {
    for (const { log } of logs) await kill(log)
  }
  return {
    killAll,
    time,
    clock,
    memory,
    path,
    place,
    kill,
    async open(name: string, { bucket, connection = memory.connect(), ...options }: Opening = {}) {
      const settings = {
        clock,
        ...options,
        bucket: { url: '', ...(bucket?.url === undefined && place(connection)), ...bucket },
      }
      const log = await openBucketLog(path(name), settings)
      log.on('error', () => undefined)
      logs.push({ log, connection })
      return Object.assign(log, { connection })
    },
    /** Resolves with the new directory. */
    async restore({ connection, ...options }: RestoreOptions & { connection?: Connection } = {}) {
      const directory = path(`restored-${++restores}`)
      await restoreLog(place(connection), directory, { clock, ...options })
      return directory
    },
    url: (name: string) => pathToFileURL(path(name)).href,
    /** The objects that contain a text, also in compressed form. */
    async objectsWith(text: string): Promise<string[]> {
      const found: string[] = []
      for (const [name, { bytes }] of memory.objects) {
        for (const body of bodiesOf(name, bytes)) {
          const operations = await decodeChanges(body)
          if (operations.some((one) => one.type === 'put' && Buffer.from(one.value).includes(text)))
            found.push(name)
        }
      }
      return found
    },
    async [Symbol.asyncDispose]() {
      await killAll()
      await folder[Symbol.asyncDispose]()
    },
  }
}

export const killed = new GoetheError('GOETHE_ABORTED', 'The process was killed')

function bodiesOf(name: string, bytes: Buffer): Buffer[] {
  if (name.startsWith('scratch/')) return []
  const end = bytes.indexOf('\n')
  const body = bytes.subarray(end + 1)
  if (!name.startsWith('rolls/')) return [body]
  const { sizes } = JSON.parse(bytes.toString('utf8', 32, end)) as { sizes: number[] }
  let at = 0
  return sizes.flatMap((size) => bodiesOf('', body.subarray(at, (at += size))))
}

/** The entries of a closed directory, without those that each directory has for itself. */
export async function entriesIn(directory: string): Promise<string[]> {
  await using level = logDatabase(directory)
  return (await level.iterator().all()).flatMap(([key, value]) => {
    const name = textOfKey(key)
    const isLocal = isPackKey(name) || /^!(hold!|meta!erasure:)/.test(name)
    return isLocal ? [] : `${JSON.stringify(name)} ${Buffer.from(value).toString('base64')}`
  })
}

export async function textsOf(log: EventLog): Promise<string[]> {
  const texts: string[] = []
  for await (const { payload } of log.read('*')) texts.push(Buffer.from(payload).toString())
  return texts
}
