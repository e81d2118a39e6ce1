// Runs the conformance suite on IndexedDB in a real browser. Each of its tests is a test here.
import { collectTests, storeConformance } from '../../packages/core/conformance'
import { beforeAll, describe, expect, test } from 'vitest'
import { hasChromium } from './chromium'
import { SuitePage } from './suite-page'

// Collected here only for the titles. The page collects the same tests and runs them.
const collected = collectTests()
storeConformance({
  ...collected,
  name: 'browser-level',
  store: () => {
    throw new Error('the tests run in the page')
  },
})

describe.skipIf(!hasChromium)('in a browser', () => {
  let page: SuitePage

  beforeAll(async () => {
    page = await SuitePage.open('conformance-page.ts')
    return () => page.close()
  })

  for (const { title } of collected.tests) {
    test(`${title}`, async () => {
      const problem = await page.run(title)
      expect.assert(problem === undefined, problem)
    })
  }
})
