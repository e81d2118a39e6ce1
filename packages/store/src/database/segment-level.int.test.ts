import { storeConformance } from '@goethe/core/conformance'
import { describe, expect, it, vi } from 'vitest'
import { onlyInAll } from '../../../core/tests-support/all-tests.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { failuresOf } from '../../tests-support/abstract-level-suite.js'
import { SegmentLevel } from '../index.js'
import { OpenTables } from '../leveldb/open-tables.js'

describe("abstract-level's suite passes", () => {
  it.each([
    ...onlyInAll<[string, number, boolean]>(['with small values in LevelDB', 1024, true]),
    ['with every value in a segment, and checked reads', 0, false],
  ])('%s', async (_, largeBytes, areTablesOpen) => {
    using _tables = vi.spyOn(OpenTables.prototype, 'areAll').mockReturnValue(areTablesOpen)
    await using folder = await tempFolder()
    let count = 0
    const [failures, asserted] = await failuresOf(
      (options) => new SegmentLevel(`${folder.path}/${count++}`, { ...options, largeBytes }),
    )
    expect(failures).toEqual([])
    expect(asserted).toBeGreaterThan(4000)
  })
})

storeConformance({
  name: 'a store of segments',
  describe,
  it,
  store: async () => {
    const folder = await tempFolder()
    const open = () => new SegmentLevel(folder.path, { largeBytes: 64, segmentBytes: 64 * 1024 })
    return { database: open(), reopen: open, remove: async () => folder[Symbol.asyncDispose]() }
  },
})
