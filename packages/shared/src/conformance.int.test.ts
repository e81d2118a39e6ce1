import {
  type OpenOptions,
  type OpenedLog,
  collectTests,
  eventLogConformance,
} from '@goethe/core/conformance'
import { describe, it } from 'vitest'
import { withoutLongCases } from '../../core/tests-support/heavy-cases.js'
import { SharedDirectory } from '../tests-support/shared-directory.js'

// The embedded log and the client pass all cases elsewhere, so a sample shows that calls reach them.
const runsAllCases = process.env['GOETHE_TEST_SHARED'] === 'all'
const oneOf = runsAllCases ? 1 : 50

describe.each(['owner', 'client'] as const)('a shared log as the %s', (role) => {
  const collected = collectTests()
  eventLogConformance({
    ...collected,
    it: runsAllCases ? collected.it : withoutLongCases(collected.it),
    name: 'conformance',
    traits: ['clock', 'reopen'],
    open: async (options) => openIn(await SharedDirectory.create(), options),
  })
  const sample = collected.tests.filter((_, at) => at % oneOf === 0)
  // oxlint-disable-next-line vitest/expect-expect, vitest/valid-title -- the suite has both
  for (const { title, run } of sample) it(title, run)

  async function openIn(directory: SharedDirectory, options: OpenOptions): Promise<OpenedLog> {
    const owner = await directory.open(options)
    return {
      log: role === 'owner' ? owner : await directory.open(options),
      remove: () => directory[Symbol.asyncDispose](),
      reopen: async (again) => {
        await directory.closeAll()
        return openIn(directory, again)
      },
    }
  }
})
