// Opens the built recipe for browser-level in several tabs of Chromium. The first argument is the folder of the page.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { chromium } from 'playwright-core'

const [folder, executablePath] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--host-resolver-rules=MAP * ~NOTFOUND'],
})
const refusal = 'The shop is open in another tab.'
const textOf = (tab) => tab.locator('body', { hasText: /\w/ }).textContent()

try {
  for (const scheme of ['https', 'http']) {
    const visitor = await browser.newContext()
    visitor.setDefaultTimeout(120_000)
    visitor.on('weberror', (event) => assert.ifError(event.error()))
    // The pages come from files, so no request leaves the browser.
    await visitor.route(/\.(html|js)$/, (route, request) =>
      route.fulfill({ path: join(folder, new URL(request.url()).pathname) }),
    )
    const openTab = async () => {
      const tab = await visitor.newPage()
      await tab.goto(`${scheme}://shop.test/index.html`)
      return tab
    }

    const tabs = await Promise.all([openTab(), openTab()])
    const texts = await Promise.all(tabs.map(textOf))
    assert.deepEqual(texts.toSorted(), [refusal, 'Visit 1'])
    const [first, second] = texts[0] === refusal ? tabs.toReversed() : tabs
    assert.equal(await first.evaluate(() => 'locks' in navigator), scheme === 'https')

    await first.reload()
    assert.equal(await textOf(first), 'Visit 2')
    await first.requestGC()
    await second.reload()
    assert.equal(await textOf(second), refusal)
    await first.close()
    await second.reload()
    assert.equal(await textOf(second), 'Visit 3')
    await visitor.close()
  }
} finally {
  await browser.close()
}
