/** Tells the logs in a database from the keys of the application, and copies the latter. */
import { keyspaceNames } from '@goethe/core/internal/level'
import { type Remains, type RepairReport, isLogEntry, logPrefixOf } from '@goethe/core/repair'
import type { AbstractLevel } from 'abstract-level'
import { describeKey } from '../damage.js'
import { textOfKey } from '../keys.js'

export type ByteDatabase = AbstractLevel<Uint8Array, Uint8Array, Uint8Array>

const batchBytesMax = 1024 * 1024

/** Finds the prefixes of all sublevels with a log; '' stands for the root. */
export async function findLogs(remains: Remains): Promise<string[]> {
  const prefixes = new Set<string>()
  for await (const remnant of remains.scan({})) {
    const prefix = logPrefixOf(textOfKey(remnant.key))
    if (prefix === undefined || prefixes.has(prefix)) continue
    // An application may use the same names, but not with the checksums of the log.
    if (await isLogEntry(remnant)) prefixes.add(prefix)
  }
  return prefixes.size > 0 ? [...prefixes] : ['']
}

export async function copyApplicationKeys(
  remains: Remains,
  logs: readonly string[],
  {
    target,
    report,
    onWrite,
  }: { target: ByteDatabase; report: RepairReport; onWrite(entries: number): void },
): Promise<void> {
  const ofLogs = logs.flatMap((prefix) => keyspaceNames.map((name) => `${prefix}!${name}!`))
  const lost = new KeyCount('are lost')
  const doubtful = new KeyCount('may have an earlier value, or may have been deleted')
  const operations: { type: 'put'; key: Uint8Array; value: Uint8Array }[] = []
  let bytes = 0
  const write = async (): Promise<void> => {
    onWrite(operations.length)
    await target.batch(operations.splice(0))
    bytes = 0
  }
  for await (const { key, state, isDoubtful, read } of remains.scan({})) {
    const text = textOfKey(key)
    if (state === 'deleted' || ofLogs.some((prefix) => text.startsWith(prefix))) continue
    const value = state === 'stored' ? await read() : undefined
    if (value === undefined) {
      lost.add(key)
      continue
    }
    if (isDoubtful) doubtful.add(key)
    operations.push({ type: 'put', key, value })
    bytes += key.length + value.length
    if (bytes >= batchBytesMax) await write()
  }
  await write()
  for (const { message } of [lost, doubtful])
    if (message !== undefined) report.unknown.push({ message })
}

class KeyCount {
  readonly #what: string
  #count = 0
  #first: Uint8Array | undefined
  #last: Uint8Array | undefined

  constructor(what: string) {
    this.#what = what
  }

  add(key: Uint8Array): void {
    this.#count++
    this.#first ??= key
    this.#last = key
  }

  get message(): string | undefined {
    if (this.#count === 0) return undefined
    const [first, last] = [this.#first!, this.#last!].map((key) => describeKey(Buffer.from(key)))
    return `Keys of the application ${this.#what}: ${this.#count}, from ${first} to ${last}`
  }
}
