import { type OpenOptions, type OpenedLog, eventLogConformance } from '@goethe/core/conformance'
import { describe, it } from 'vitest'
import { sampleOf } from '../../core/tests-support/samples.js'
import { SharedDirectory } from '../tests-support/shared-directory.js'

// The embedded log and the client pass all cases elsewhere, so a sample shows that calls reach them.
describe.each(['owner', 'client'] as const)('a shared log as the %s', (role) => {
  eventLogConformance({
    ...sampleOf(role, { describe, it }),
    name: 'conformance',
    traits: ['clock', 'reopen'],
    open: async (options) => openIn(await SharedDirectory.create(), options),
  })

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
