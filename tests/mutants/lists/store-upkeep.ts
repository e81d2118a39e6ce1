/** Bugs with which the store keeps a failure, late damage or a broken invariant to itself. */
import type { Mutant } from '../mutant.js'

const inStore = (path: string): string => `packages/store/src/${path}`

const copied = {
  promise: 'Damage is reported',
  tests: [inStore('leveldb/replaced-tables.int.test.ts')],
}
const unchecked = {
  promise: 'Damage is reported',
  file: inStore('opening/recovery.ts'),
  tests: [inStore('opening/unchecked-tables.int.test.ts')],
}
const silent = { promise: 'Erasure is finished', tests: [inStore('upkeep/jobs.int.test.ts')] }
const invariant = {
  promise: 'Acknowledged events are stored',
  tests: [inStore('invariants.int.test.ts')],
}

export const mutants: Mutant[] = [
  {
    ...copied,
    name: 'a compaction may copy a flipped bit',
    file: inStore('leveldb/replaced-tables.ts'),
    before: '!isIntact || table.corrected.length > 0',
    after: '!isIntact',
    title: 'copies a flipped bit',
  },
  {
    ...copied,
    name: 'a checkpoint does not wait for the check of its compaction',
    file: inStore('upkeep/checkpoints.ts'),
    before: 'await this.#checks.after()',
    after: '',
    title: 'a compaction that copies',
  },
  {
    ...copied,
    name: 'the compactions that LevelDB chooses get no check',
    file: inStore('upkeep/upkeep.ts'),
    before: 'this.#replacedJob.begin()',
    after: '',
    title: 'that LevelDB has chosen',
  },
  {
    ...copied,
    name: 'the last compaction before a closing gets no check',
    file: inStore('opening/open-store.ts'),
    before: 'await upkeep.checkLastCompactions()',
    after: '',
    title: 'while the store closed',
  },
  {
    ...copied,
    name: 'an opening ignores that a compaction has copied damage',
    file: inStore('opening/recovery.ts'),
    before: 'if (found?.copiedDamage)',
    after: 'if (found?.copiedDamage && !found.isClean)',
    title: 'while the store closed',
  },
  {
    ...copied,
    name: 'a repair does not say that copied damage has unknown content',
    file: inStore('repair/coverage.ts'),
    before: 'if (copied) original.noteUnknown(',
    after: 'if (copied) original.noteDamage(',
    title: 'names the table whose damage was copied',
  },
  {
    ...unchecked,
    name: 'LevelDB compacts unchecked tables of scheduled events when it opens',
    before: '(isDue || !isReadLater(',
    after: '(!isReadLater(',
    title: 'would compact them at once',
  },
  {
    ...unchecked,
    name: 'each opening leaves out the table that has ended the last process',
    before: 'writeState(segments.address(), noted)',
    after: 'writeState(segments.address(), state)',
    title: 'has ended before its check',
  },
  {
    ...silent,
    name: 'a background job of the store fails in silence',
    file: inStore('upkeep/jobs.ts'),
    before: 'writer.failure === undefined',
    after: 'writer.failure !== undefined',
    title: 'the last checkpoint fails',
  },
  {
    ...silent,
    name: 'the store warns only of the first run that it ever fails to write',
    file: inStore('event-index/derived-index.ts'),
    before: '          this.#hasFlushFailed = false\n',
    after: '',
    title: 'the event index',
  },
  {
    ...silent,
    name: 'a freed segment stays in silence',
    file: inStore('segments/segments.ts'),
    before: '&& !this.#hasDeletionFailed',
    after: '&& this.#hasDeletionFailed',
    title: 'a freed segment',
  },
  {
    ...invariant,
    name: 'the writer does not assert where a write ends',
    file: inStore('write/writer.ts'),
    before: ' && segment.end === begin + bytes',
    after: '',
    title: 'its pointers lead',
  },
  {
    ...invariant,
    name: 'the segment of the checkpoint may be freed',
    file: inStore('upkeep/reclaim.ts'),
    before: 'number < flushed.segment',
    after: 'number <= flushed.segment',
    title: 'no segment is freed',
  },
  {
    ...invariant,
    name: 'a run takes the ids of a label in any order',
    file: inStore('event-index/run-writer.ts'),
    before: 'copyId(words, at + field.id, this.#last, field.id)',
    after: '',
    title: 'a run takes no posting',
  },
  {
    ...invariant,
    name: 'a snapshot that is closed twice releases the segments of another reader',
    file: inStore('database/upload-position.ts'),
    before: '(closed ??= snapshot',
    after: '(closed = snapshot',
    title: 'closed twice',
  },
]
