// Runs in the browser: the conformance suite on IndexedDB, one test at a time.
import { collectTests, storeConformance } from '../../packages/core/conformance'
import { BrowserLevel } from 'browser-level'
import { runOnRequest } from './test-runner'

let stores = 0
const collected = collectTests()
storeConformance({
  ...collected,
  name: 'browser-level',
  store: () => {
    const location = `store-${stores++}`
    return {
      database: new BrowserLevel(location),
      reopen: () => new BrowserLevel(location),
      remove: () => BrowserLevel.destroy(location),
    }
  },
})

await runOnRequest(collected.tests)
