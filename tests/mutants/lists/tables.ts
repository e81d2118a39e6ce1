/** Bugs in the checks of what LevelDB reads. */
import type { Mutant } from '../mutant.js'

const tests = ['packages/store/src/leveldb/read-guard.int.test.ts']
const hiddenMerges = ['packages/store/src/leveldb/hidden-merges.int.test.ts']
const storedEntries = ['packages/core/src/level/store/stored-entry.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a load takes a block that lacks the event of its posting',
    promise: 'Damage is reported',
    file: 'packages/core/src/level/read/hit-blocks.ts',
    before: 'return block.firstId <= lowestId && ',
    after: 'return ',
    tests: hiddenMerges,
  },
  {
    name: 'a read of a short topic takes a block of another size than its posting',
    promise: 'Damage is reported',
    file: 'packages/core/src/level/read/hit-blocks.ts',
    before: 'areBlocks ? first.length : undefined',
    after: 'undefined',
    tests: hiddenMerges,
  },
  {
    name: 'a small block counts as the merged block that a commit names',
    promise: 'Damage is reported',
    file: 'packages/core/src/level/store/stored-entry.ts',
    before: 'block.firstId > merged.firstId ?',
    after: 'block.firstId < merged.firstId ?',
    tests: hiddenMerges,
    title: 'a read of all topics',
  },
  {
    name: 'a pack takes a small block for the merged one',
    promise: 'Damage is reported',
    file: 'packages/core/src/level/plugins/merges/pack-plan.ts',
    before: 'namedBlock(some[at]!,',
    after: 'namedBlock({ topic: some[at]!.topic, lastId: some[at]!.lastId },',
    tests: storedEntries,
    title: 'a pack',
  },
  {
    name: 'labels are rebuilt from a small block in place of the merged one',
    promise: 'Damage is reported',
    file: 'packages/core/src/level/labels/rebuilt-labels.ts',
    before: 'namedBlock(name,',
    after: 'namedBlock({ topic: name.topic, lastId: name.lastId },',
    tests: storedEntries,
    title: 'labels',
  },
  {
    name: 'a read by key skips the check of its table',
    promise: 'Damage is reported',
    file: 'packages/store/src/leveldb/level-view.ts',
    before: 'if (!guard.confirms(key, isFound, intact, newestTable))',
    after: 'if (isFound && !guard.confirms(key, isFound, intact, newestTable))',
    tests,
    title: 'reports a lost block',
  },
  {
    name: 'a read that ends at once skips the check of its table',
    promise: 'Damage is reported',
    file: 'packages/store/src/database/immediate-reads.ts',
    before: 'entry !== undefined || (value !== undefined && events.isBlockKey(key))',
    after: 'entry !== undefined || value !== undefined',
    tests,
    title: 'a changed value',
  },
  {
    name: 'a scan does not check the block behind its range',
    promise: 'Damage is reported',
    file: 'packages/store/src/leveldb/table-layout.ts',
    before: 'Math.min(last + 2, this.#count)',
    after: 'Math.min(last + 1, this.#count)',
    tests,
    title: 'beside its range',
  },
  {
    name: 'a scan checks from its place before a seek',
    promise: 'Damage is reported',
    file: 'packages/store/src/leveldb/guarded-reads.ts',
    before: 'this.#position = Uint8Array.from(target)',
    after: 'this.#position ??= Uint8Array.from(target)',
    tests,
    title: 'a seek',
  },
  {
    name: 'a damaged filter shows the older version of a key',
    promise: 'Damage is reported',
    file: 'packages/store/src/leveldb/read-guard.ts',
    before: '++holders > 1',
    after: '++holders > 2',
    tests,
    title: 'a damaged filter',
  },
]
