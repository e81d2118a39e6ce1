/**
 * Merges small blocks in the background. A program that appends one event at a time makes a block and a
 * commit for each, which take several times the space of larger ones, and many times the work to read,
 * verify and trim.
 *
 * A *block* is a stored value with consecutive events of one topic, and a *commit* is the entry that lists the blocks
 * of one write. Each step replaces consecutive commits by one, and joins the small blocks of each topic in them.
 */
import type { Committer } from '../../append/committer.js'
import { decodeCommit } from '../../format/commit-record.js'
import { RecordError } from '../../../contract/format/record.js'
import { leftoversDelayMs } from '../tuning.js'
import { mergedBlocks, mergedBlocksMax, unmergedBlocks } from './tuning.js'
import { trailingId } from '../../store/keyspace.js'
import { mergedThroughOperation } from '../../store/meta.js'
import type { Store, StoreOperation } from '../../store/store.js'
import type { StoreFormat } from '../../store/store-format.js'
import { MergePlan, type StoredCommit } from './merge-plan.js'
import { BackgroundJob, type JobContext } from '../background-job.js'
import { StepPauses } from '../step-pauses.js'
import type { Rewrites } from './rewrites.js'
import { smallBlocks } from './small-blocks.js'

interface BlockMergesContext extends JobContext {
  store: Store
  format: StoreFormat
  committer: Committer
  rewrites: Rewrites
  intervalNs: bigint
  /** The commits up to this id were merged, or are not worth it. */
  throughId: bigint
  onStep(throughId: bigint): void
}

/** Bytes of commits to read at a time. */
const bytesAtATime = 16 * 1024

export class BlockMerges {
  readonly #context: BlockMergesContext
  readonly #job: BackgroundJob
  readonly #pauses: StepPauses
  #throughId: bigint
  /** New blocks that are needed before it is worth looking again. */
  #blocksUntilDue = mergedBlocks
  #hasPlannedLeftovers = false
  #isOn = false

  constructor(context: BlockMergesContext) {
    this.#context = context
    this.#job = new BackgroundJob(context, () => this.#run())
    this.#pauses = new StepPauses(context.clock, 'background')
    this.#throughId = context.throughId
  }

  /**
   * Starts the background work. Does nothing on a store without snapshots, because readers and exports would
   * notice the merges.
   */
  start(): void {
    const { store, format } = this.#context
    if (store.root.supports.explicitSnapshots !== true) return
    this.#isOn = true
    // The first merge changes the format, which a program that only reads must not do.
    if (format.has('merges')) this.#scheduleLeftovers()
  }

  /** Earlier commits may be left. They can wait until the program has started. */
  #scheduleLeftovers(): void {
    this.#hasPlannedLeftovers = true
    this.#job.beginIn(leftoversDelayMs)
  }

  /** Takes note of new blocks. */
  noteBlocks(count: number): void {
    this.#blocksUntilDue -= count
    if (!this.#isOn) return
    if (!this.#hasPlannedLeftovers) this.#scheduleLeftovers()
    if (this.#blocksUntilDue <= 0 && !this.#job.isRunning) this.#job.begin()
  }

  close(): Promise<void> {
    this.#pauses.end()
    return this.#job.close()
  }

  async #run(): Promise<void> {
    const { format, rewrites } = this.#context
    try {
      while (!this.#job.isClosed && format.refusal('merges') === undefined) {
        await this.#pauses.run(() => rewrites.run(() => this.#step()))
        this.#context.onStep(this.#throughId)
        if (this.#blocksUntilDue > 0) return
      }
    } finally {
      // After a failure or a refusal, not each append may cause another attempt.
      if (this.#blocksUntilDue <= 0) this.#blocksUntilDue = mergedBlocks
    }
  }

  async #step(): Promise<void> {
    const { store, intervalNs } = this.#context
    const commits = await this.#nextCommits()
    const names = commits.flatMap((commit) => commit.names)
    const small = await smallBlocks(store, names)
    let plan = new MergePlan(small, intervalNs)
    for (const commit of commits) {
      plan.add(commit)
      const isLast = commit === commits.at(-1)
      if (!plan.isFull && !isLast) continue
      const operations = plan.operations(store.keyspaces)
      if (operations.length > 0 || isLast) await this.#write(commit.id, operations)
      plan = new MergePlan(small, intervalNs)
    }
  }

  /** The commits to merge next; none if too few blocks follow them. */
  async #nextCommits(): Promise<StoredCommit[]> {
    const { store } = this.#context
    const keys = store.keyspaces.commits
    const range = { ...keys.range(), gte: keys.idKey(this.#throughId + 1n) }
    const commits: StoredCommit[] = []
    const topics = new Set<string>()
    let wanted = mergedBlocks
    let count = 0
    this.#blocksUntilDue = 0
    for await (const entries of store.scan(range, { bytesAtATime }).batches()) {
      for (const [key, value] of entries) {
        const commit = readCommit(trailingId(key), value)
        if (commit === undefined) {
          // No merged commit may span a damaged one, whose blocks it would overlap.
          if (commits.length === 0) this.#throughId = trailingId(key)
          return commits
        }
        if (count < wanted) {
          commits.push(commit)
          for (const { topic } of commit.names) topics.add(topic)
          // Only blocks of one topic join, so a step takes `mergedBlocks` blocks for every four topics.
          wanted = Math.min(Math.ceil(topics.size / 4) * mergedBlocks || wanted, mergedBlocksMax)
        }
        count += commit.names.length
        if (count >= wanted + unmergedBlocks) return commits
      }
    }
    this.#blocksUntilDue += wanted + unmergedBlocks - count
    return []
  }

  async #write(throughId: bigint, operations: readonly StoreOperation[]): Promise<void> {
    const { store, format, committer } = this.#context
    await committer.commit({
      parts: [],
      bytes: 0,
      alone: true,
      operations: () => [
        ...(operations.length > 0 ? format.add('merges') : []),
        ...operations,
        mergedThroughOperation(store, throughId),
      ],
    })
    this.#throughId = throughId
  }
}

/** Returns undefined if the commit is damaged. */
function readCommit(id: bigint, value: Uint8Array): StoredCommit | undefined {
  try {
    return { id, names: decodeCommit(value) }
  } catch (error) {
    if (error instanceof RecordError) return undefined
    throw error
  }
}
