/** Bugs in the checks of what LevelDB reads. */
import type { Mutant } from '../mutant.js'

const tests = ['packages/store/src/leveldb/read-guard.int.test.ts']

export const mutants: Mutant[] = [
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
