/**
 * The step of a repair that copies the `meta` sublevel from the damaged store (`remains`) to the new log (`target`). It
 * also copies entries that this version does not know, and leaves out those that other steps write. It replaces a lost
 * format, log id or interval of the time index.
 */
import { GoetheError } from '../../../../contract/errors.js'
import { featuresOf, formatOf, isKnownFormat } from '../../../../contract/format/features.js'
import { RecordReader, RecordWriter } from '../../../../contract/format/record.js'
import { isSpanEntry } from '../../../history/span-entries.js'
import { isDeltaEntry } from '../../../store/cursor-entries.js'
import { type TimeIndexMeta, formatOperation, randomLogId } from '../../../store/meta.js'
import { isPackEntry } from '../../../store/pack-entries.js'
import { newFormat } from '../../../store/store-format.js'
import { isScheduleEntry } from '../../../store/waiting-entries.js'
import { isErasureEntry } from './erasure-notes.js'
import type { Rebuild } from './rebuild.js'
import { decodeRemnant, exists } from './remains.js'

/** `merged` is left out, so that the new log merges its small blocks from the start. */
const rebuilt: ReadonlySet<string> = new Set(['format', 'log', 'index', 'merged'])

/** Resolves with undefined if the format is lost. Rejects with GOETHE_FORMAT if it is unknown. */
export async function storedFormat(rebuild: Rebuild): Promise<number | undefined> {
  const format = (await entry(rebuild, 'format'))?.number()
  if (format === undefined || isKnownFormat(format)) return format
  throw new GoetheError(
    'GOETHE_FORMAT',
    `The log has format ${format}, with a feature that this version of Goethe does not know: ` +
      'repair it with a newer version',
  )
}

/** Resolves with the time index that the new log needs. */
export async function writeMeta(
  rebuild: Rebuild,
  format: number | undefined,
): Promise<TimeIndexMeta> {
  const {
    remains,
    target,
    report,
    keyspaces: { meta },
  } = rebuild
  for await (const remnant of remains.scan(meta.range())) {
    const name = meta.text(remnant.key)
    if (!exists(remnant) || rebuilt.has(name) || isErasureEntry(name) || isPackEntry(name)) continue
    if (isScheduleEntry(name) || isSpanEntry(name) || isDeltaEntry(name)) continue
    const isIntact = (await entry(rebuild, name)) !== undefined
    if (isIntact) await target.put(remnant.key, await remnant.read())
    else report.unknown.push({ message: `The meta entry '${name}' is lost` })
  }
  const before = featuresOf(format ?? newFormat(target.store))
  const added = [...rebuild.features].filter((feature) => !before.includes(feature))
  if (format !== undefined && added.length > 0) {
    report.changes.push({ message: `The format of the log now has: ${added.join(', ')}` })
  }
  // The new store decides about segments, and makes its own packs.
  const kept = before.filter((feature) => feature !== 'segments' && feature !== 'packs')
  const all = new Set([...kept, ...added, ...featuresOf(newFormat(target.store))])
  await target.add([formatOperation(target.store, formatOf([...all]))])
  const logId = (await entry(rebuild, 'log'))?.text()
  if (logId === undefined)
    report.changes.push({ message: 'The id of the log is lost, so it has a new one' })
  await target.put(meta.key('log'), new RecordWriter().text(logId ?? randomLogId()).seal())
  const intervalMs = (await entry(rebuild, 'index'))?.number()
  if (intervalMs === undefined) {
    report.changes.push({
      message: 'The interval of the time index is lost, so it is reset to one hour',
    })
  }
  return { intervalMs: intervalMs ?? 3_600_000, complete: true }
}

async function entry(
  { remains, keyspaces }: Rebuild,
  name: string,
): Promise<RecordReader | undefined> {
  return decodeRemnant(
    await remains.get(keyspaces.meta.key(name)),
    (bytes) => new RecordReader(bytes),
  )
}
