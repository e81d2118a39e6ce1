// Runs in the browser: the conformance suite on a log behind a server, one test at a time.
import type { EventLogApi } from '@goethe/core'
import { type OpenedLog, collectTests, eventLogConformance } from '../../packages/core/conformance'
import { connect } from 'goethe/web'
import { callNode, runOnRequest } from './test-runner'

const collected = collectTests()
eventLogConformance({
  ...collected,
  name: 'a log over HTTP',
  traits: ['reopen'],
  lacks: ['verify', 'transfer'],
  open: () => open(),
})

async function open(stored = ''): Promise<OpenedLog> {
  const { url, folder } = await callNode<{ url: string; folder: string }>('startServer', stored)
  return {
    // The suite does not use what the client lacks.
    log: connect(url) as unknown as EventLogApi,
    reopen: async () => {
      await callNode('stopServer', url)
      return open(folder)
    },
    remove: async () => {
      await callNode('stopServer', url)
      await callNode('removeFolder', folder)
    },
  }
}

await runOnRequest(collected.tests)
