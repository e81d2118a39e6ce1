/** Runs the test suites of abstract-level and of the log's stores on a replicated level. */
import { ClassicLevel } from 'classic-level'
import { MemoryLevel } from 'memory-level'
import { describe, expect, it } from 'vitest'
import { storeConformance } from '@goethe/core/conformance'
import type { Database } from '@goethe/core'
import { sampleOf, shortSampleOf } from '../../core/tests-support/samples.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { failuresOf } from '../../store/tests-support/abstract-level-suite.js'
import { LoneLevel, LoneMember } from '../tests-support/lone-member.js'
import { MemoryDisk } from '../tests-support/memory-disk.js'
import { memberDatabase } from './member/member-database.js'

const utf8 = { keyEncoding: 'utf8', valueEncoding: 'utf8' }

function levelOn(root: Database, options: object = {}): LoneLevel {
  return new LoneLevel(new LoneMember(root, new MemoryDisk()), { ...utf8, ...options })
}

describe('ReplicatedLevel', () => {
  it("passes abstract-level's suite over memory-level", async () => {
    const [failures, asserted] = await failuresOf((options) => levelOn(new MemoryLevel(), options))
    expect(failures).toEqual([])
    expect(asserted).toBeGreaterThan(4000)
  })

  it("passes abstract-level's suite over classic-level", async () => {
    await using folder = await tempFolder()
    let count = 0
    const [failures, asserted] = await failuresOf((options) =>
      levelOn(new ClassicLevel(`${folder.path}/${count++}`), options),
    )
    expect(failures).toEqual([])
    expect(asserted).toBeGreaterThan(4000)
  })
})

storeConformance({
  name: 'a replicated level over segments',
  // The store of segments runs all cases by itself.
  ...sampleOf('replicated segments', { describe, it }),
  store: async () => {
    const folder = await tempFolder()
    const disk = new MemoryDisk()
    const open = () => new LoneLevel(new LoneMember(memberDatabase(folder.path), disk))
    return { database: open(), reopen: open, remove: async () => folder[Symbol.asyncDispose]() }
  },
})

storeConformance({
  name: 'a replicated level over classic-level',
  ...shortSampleOf('replicated', { describe, it }),
  store: async () => {
    const folder = await tempFolder()
    const disk = new MemoryDisk()
    const open = () => new LoneLevel(new LoneMember(new ClassicLevel(folder.path), disk))
    return { database: open(), reopen: open, remove: async () => folder[Symbol.asyncDispose]() }
  },
})
