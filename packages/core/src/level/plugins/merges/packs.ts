/**
 * A *pack* is a compressed second copy of the blocks of a *stretch* of consecutive commits. Small blocks of many topics
 * lie all over the store, and a reader of the whole log gets a thousand of them by one read of their pack.
 *
 * This class makes packs in the background, of the small blocks that merges have left. A pack never changes: the batch
 * that removes or replaces one of its blocks deletes it, and the store erases it like any other large value.
 * That batch also stores a `repack:` entry, by which a later step packs the stretch again. `rewrites.run` keeps these
 * steps apart from those that change blocks.
 */
import type { Committer } from '../../append/committer.js'
import { type IdSpan, encodePack } from '../../format/pack.js'
import { RecordWriter } from '../../../contract/format/record.js'
import { packedPercentMax, repackDelayMs } from './tuning.js'
import { BackgroundJob, type JobContext } from '../background-job.js'
import type { Rewrites } from './rewrites.js'
import { replacing } from '../../store/database.js'
import {
  packValue,
  packedThroughId,
  packedThroughOperation,
  packsWith,
  spanKey,
  spansFrom,
} from '../../store/pack-entries.js'
import type { Store, StoreOperation } from '../../store/store.js'
import type { StoreFormat } from '../../store/store-format.js'
import { type Stretch, blocksToPack, firstStretch } from './pack-plan.js'

interface PacksContext extends JobContext {
  store: Store
  format: StoreFormat
  committer: Committer
  rewrites: Rewrites
}

/** The log stores how far it has come after so many stretches without a pack. */
const unstoredStretchesMax = 16

/** After blocks that do not compress, so many stretches are not even read. */
const stretchesSkipped = 15

export class Packs {
  readonly #context: PacksContext
  readonly #packing: BackgroundJob
  readonly #repacking: BackgroundJob
  #throughId: bigint | undefined
  #mergedId = 0n
  #unstoredStretches = 0
  #skips = 0
  #isRepackDue = true
  #hasNewBlocks = false

  constructor(context: PacksContext) {
    this.#context = context
    // A step needs no pause after it, because it mostly waits for the thread pool.
    this.#packing = new BackgroundJob(context, async () => {
      while (this.#mayPack && (this.#throughId ?? 0n) < this.#mergedId)
        await context.rewrites.run(() => this.#advance())
    })
    this.#repacking = new BackgroundJob(context, async () => {
      this.#isRepackDue = true
      while (this.#mayPack && this.#isRepackDue) await context.rewrites.run(() => this.#repack())
    })
  }

  /** The first pack changes the format, which a program that only reads must not do. */
  noteBlocks(): void {
    this.#hasNewBlocks = true
  }

  /** No merge changes the commits up to this id any more. */
  noteMerged(throughId: bigint): void {
    this.#mergedId = throughId
    if (this.#isRepackDue && !this.#repacking.isRunning) this.#repacking.begin()
    this.#packing.begin()
  }

  /**
   * Returns the operations that delete the packs with any of these ids. Call it in the step of
   * `rewrites` that changes their blocks.
   */
  async without(spans: readonly IdSpan[]): Promise<StoreOperation[]> {
    const { store, format } = this.#context
    const operations: StoreOperation[] = []
    if (!format.has('packs')) return operations
    const ascending = spans.toSorted((one, other) => (one.firstId < other.firstId ? -1 : 1))
    for await (const pack of packsWith(store, ascending)) {
      operations.push(
        { type: 'del', key: spanKey(store, 'pack:', pack), options: replacing },
        { type: 'put', key: spanKey(store, 'repack:', pack), value: new RecordWriter().seal() },
      )
    }
    if (operations.length > 0) this.#repacking.beginIn(repackDelayMs)
    return operations
  }

  async close(): Promise<void> {
    await Promise.all([this.#packing.close(), this.#repacking.close()])
  }

  get #mayPack(): boolean {
    const { store, format } = this.#context
    // A store without `compress` gets no packs. `refusal` tells why the log must not turn the feature on.
    if (this.#packing.isClosed || store.root.compress === undefined) return false
    return (this.#hasNewBlocks || format.has('packs')) && format.refusal('packs') === undefined
  }

  async #advance(): Promise<void> {
    const { store } = this.#context
    this.#throughId ??= await packedThroughId(store)
    if (this.#throughId >= this.#mergedId) return
    const stretch = await firstStretch(store, {
      firstId: this.#throughId + 1n,
      lastId: this.#mergedId,
    })
    const pack = this.#skips-- > 0 ? undefined : await this.#pack(stretch)
    if (pack !== undefined || ++this.#unstoredStretches >= unstoredStretchesMax) {
      await this.#write(pack, packedThroughOperation(store, stretch.lastId))
      this.#unstoredStretches = 0
    }
    this.#throughId = stretch.lastId
  }

  async #repack(): Promise<void> {
    const { store } = this.#context
    const [span] = await spansFrom(store, 'repack:', 0n, 1)
    this.#isRepackDue = span !== undefined
    if (span === undefined) return
    const pack = await this.#pack(await firstStretch(store, span))
    await this.#write(pack, { type: 'del', key: spanKey(store, 'repack:', span) })
  }

  async #pack(stretch: Stretch): Promise<StoreOperation | undefined> {
    const { store } = this.#context
    const blocks = await blocksToPack(store, stretch)
    if (blocks === undefined) return undefined
    const bytes = encodePack(stretch, blocks)
    const [value, [next]] = await Promise.all([
      packValue(store, bytes),
      spansFrom(store, 'pack:', stretch.firstId, 1),
    ])
    // Packs must not overlap, even if the entry `packed` was lost.
    if (next !== undefined && next.firstId <= stretch.lastId) return undefined
    if (100 * value.length <= packedPercentMax * bytes.length)
      return { type: 'put', key: spanKey(store, 'pack:', stretch), value }
    this.#skips = stretchesSkipped
    return undefined
  }

  async #write(pack: StoreOperation | undefined, progress: StoreOperation): Promise<void> {
    const { committer, format } = this.#context
    await committer.commit({
      parts: [],
      bytes: 0,
      alone: true,
      isLazy: () => true,
      operations: () => (pack ? [...format.add('packs'), pack, progress] : [progress]),
    })
  }
}
