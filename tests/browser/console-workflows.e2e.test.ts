// Drives the console's pages of workflows in a real browser, while a worker executes the runs.
import { createHash } from 'node:crypto'
import { type Client, connect } from '@goethe/client'
import { type Run, workflows } from '@goethe/workflows'
import axe from 'axe-core'
import { type Browser, type Page, chromium } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { type ServerProcess, startServerProcess } from '../server/server-process'
import { chromiumOptions, hasChromium } from './chromium'

/** Only a hang should reach this limit. */
const waitMs = 60_000

/** Each token is its own name. */
const tokens = Object.entries({
  admin: { topics: '*', rights: ['read', 'append', 'consume', 'admin'] },
  operator: { topics: 'workflows', rights: ['read', 'append'] },
  reader: { topics: 'workflows', rights: ['read'] },
  stranger: { topics: 'payments', rights: ['read'] },
}).map(([name, grant]) => ({
  name,
  sha256: createHash('sha256').update(name).digest('hex'),
  grants: [grant],
}))

describe.skipIf(!hasChromium)('workflows in the console', () => {
  let server: ServerProcess
  let log: Client
  let browser: Browser
  let page: Page
  let problems: string[]
  let hasPaper: boolean

  const definitions = {
    print(run: Run) {
      const printer = (): string => {
        if (hasPaper) return 'printed'
        throw new Error('No <b>paper</b>')
      }
      return run.step('ticket', printer, { maxAttempts: 2, retryDelayMs: 0 })
    },
    collect: (run: Run) =>
      run.waitFor('paid', { types: ['Paid'], tags: [run.id] }, { timeoutMs: 86_400_000 }),
    deliver: (run: Run) => run.child('bill', 'collect'),
    async book(run: Run) {
      const cause = Object.assign(new Error('Card declined'), { status: 402 })
      const pay = (): Promise<never> => Promise.reject(new Error('No payment', { cause }))
      try {
        await run.step('pay', pay, { maxAttempts: 1 })
      } finally {
        if (run.id === 'held') await run.step('release', () => true)
      }
    },
    async notify(run: Run) {
      try {
        await definitions.print(run)
      } catch (error) {
        await run.step('mail', () => 'sorry')
        throw error
      }
      return run.step('mail', () => 'thanks')
    },
    async order(run: Run) {
      await run.step('charge', () => 5, { undo: 'print' })
      throw new Error('Sold out')
    },
    insist: (run: Run) => run.sleep('rest', 86_400_000).catch(() => new Set([2n])),
    sell: (run: Run) => run.child('paper', 'print'),
  }

  /** Starts these runs, and lets a worker do all that is due. */
  async function work(runs: Record<string, keyof typeof definitions> = {}, topic?: string) {
    const flows = workflows(log, definitions, {
      topic,
      watch: ['payments'],
      onFailure: () => undefined,
    })
    const worker = await flows.work()
    for (const [id, workflow] of Object.entries(runs))
      await flows.start(workflow, id, { seat: '12A' })
    await worker.idle()
    await worker.close()
  }

  beforeAll(async () => {
    const args = ['--disk-reserve-bytes', '0', '--auth-tokens', JSON.stringify(tokens)]
    server = await startServerProcess({ args })
    log = connect(server.address, { token: 'admin' })
    browser = await chromium.launch(chromiumOptions)
  })
  afterAll(async () => {
    await browser.close()
    await log.close()
    await server[Symbol.asyncDispose]()
  })
  beforeEach(async () => {
    hasPaper = false
    problems = []
    page = await browser.newPage()
    page.setDefaultTimeout(waitMs)
    page.on('pageerror', ({ message }) => problems.push(message))
    page.on('console', (message) => {
      if (message.text().includes('Content Security Policy')) problems.push(message.text())
    })
    return async () => {
      await page.close()
      expect(problems).toEqual([])
    }
  })

  async function logIn(token: string, place: string): Promise<void> {
    await page.goto(`${server.url}/#/${place}`)
    await page.getByLabel('Access token').fill(token)
    await button('Log in').click()
  }

  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const link = (name: string) => page.getByRole('link', { name, exact: true })
  const row = (name: RegExp) => page.getByRole('row', { name })
  const state = (name: string) => page.locator('.facts').getByText(name, { exact: true })
  const listed = () => page.locator('.runs tbody th').allTextContents()

  async function assertNoBarriers(): Promise<void> {
    if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe.source)
    const { violations } = await page.evaluate<axe.AxeResults>('axe.run()')
    const serious = violations.filter(({ impact }) => ['serious', 'critical'].includes(impact!))
    expect(serious.map(({ id, nodes }) => [id, nodes[0]!.html])).toEqual([])
  }

  // It must be the first test.
  test('a log without workflows shows no link to them, and loads none of their code', async () => {
    const paths: string[] = []
    page.on('request', (request) => paths.push(new URL(request.url()).pathname))
    const searched = page.waitForResponse(/prefix=workflows/)
    await logIn('admin', '')
    await searched
    await page.getByText('There are no topics yet').waitFor()
    expect(await link('Workflows').count()).toBe(0)
    expect(paths).not.toContain('/console/workflows.js')
    await page.goto(`${server.url}/#/workflows`)
    await page.getByText('There are no runs.').waitFor()
    expect(await log.topics()).toEqual([])
  })

  test('lists runs by state, workflow and journal', async () => {
    await work({ faust: 'print', egmont: 'collect' })
    await work({ tasso: 'collect' }, 'encodings')
    await logIn('admin', '')
    await link('Workflows').click()
    await row(/^egmont collect Waiting .* paid: waits for Paid egmont, times out/).waitFor()
    await assertNoBarriers()
    await link('Failed').click()
    await expect.poll(listed).toEqual(['faust'])
    await row(/Error: No <b>paper<\/b>$/).waitFor()
    await link('All').click()
    await page.getByLabel('Workflow', { exact: true }).fill('collect')
    await page.keyboard.press('Enter')
    await expect.poll(listed).toEqual(['egmont'])
    await page.getByLabel('Journal').selectOption('encodings')
    await expect.poll(listed).toEqual(['tasso'])
    await page.getByLabel('Run', { exact: true }).fill('nobody')
    await page.keyboard.press('Enter')
    await page.getByRole('alert').getByText("There is no run 'nobody'").waitFor()
  })

  test('the first page leads to the runs that have failed', async () => {
    await work({ werther: 'print', lotte: 'collect' }, 'letters')
    await logIn('admin', '')
    const trouble = page.getByRole('listitem').filter({ hasText: 'letters, a journal' })
    await trouble.getByRole('link', { name: '1 failed run in the last day' }).click()
    await expect.poll(listed).toEqual(['werther'])
  })

  test('shows the attempts and errors of a failed run, and retries it', async () => {
    await work({ stella: 'print' })
    await logIn('operator', 'workflows/stella')
    await row(/ticket step, 2 attempts Failed/).waitFor()
    await page.getByText('"seat": "12A"').waitFor()
    await button('Details of ticket').click()
    await expect
      .poll(() => page.locator('.details dt').allTextContents())
      .toEqual(['Attempt 1', 'Attempt 2'])
    await assertNoBarriers()
    await button('Retry').click()
    await page.getByRole('dialog').getByRole('button', { name: 'Retry' }).click()
    await state('Running').waitFor()
    hasPaper = true
    await work()
    await state('Completed').waitFor()
    await page.getByText('The run was retried').waitFor()
    await page.getByText('"printed"').waitFor()
  })

  test('shows what a run owes, continues its undo, and then offers no retry', async () => {
    await work({ clavigo: 'order' }, 'sales')
    await logIn('admin', '')
    await link('1 stopped run with undos left').click()
    await expect.poll(listed, { timeout: waitMs }).toEqual(['clavigo'])
    await page.getByRole('navigation', { name: 'States' }).getByText('Owes undos 1').waitFor()
    await link('clavigo').click()
    await page.getByText('because its function has failed with Error: Sold out').waitFor()
    await state('Owes undos').waitFor()
    await row(/^charge Failed print$/).waitFor()
    await assertNoBarriers()
    await button('Retry').click()
    await page.getByLabel('skip the undo').waitFor()
    await page.getByRole('dialog').getByRole('button', { name: 'Retry' }).click()
    await state('Undoing').waitFor()
    hasPaper = true
    await work({}, 'sales')
    await state('Failed and undone').waitFor()
    await row(/^charge Undone print$/).waitFor()
    expect(await button('Retry').count()).toBe(0)
  })

  test('cancels a run with its child, or ends one without a worker', async () => {
    await work({ götz: 'deliver' })
    await logIn('operator', 'workflows/götz')
    await button('Cancel').click()
    await button('Keep it').click()
    await button('Cancel').click()
    await button('Cancel the run').click()
    await state('Cancelling').waitFor()
    await button('Cancel').click()
    await page.getByLabel('End it at once').check()
    await button('Cancel the run').click()
    await state('Cancelled').waitFor()
    await work()
    await button('Details of bill').click()
    await link('götz/bill').click()
    await row(/paid waitFor Cancelled/).waitFor()
    expect(await link('götz').count()).toBe(1)
  })

  test('warns that an open run has no worker, and leads to its consumer', async () => {
    await work({ iphigenie: 'collect' })
    await logIn('admin', 'workflows/iphigenie')
    await page.getByText('has no running worker').waitFor()
    await link('executor').click()
    await page.getByRole('heading', { name: 'executor of workflows' }).waitFor()
    expect(new URL(page.url()).hash).toBe('#/consumers/executor?of=workflows')
  })

  test.for(['keeper', 'executor'])('offers no Move for the cursor %s', async (name) => {
    await work({ [`kept-${name}`]: 'collect' })
    await logIn('admin', `consumers/${name}?of=workflows`)
    await page.getByText(/You cannot move this cursor.* To end a run, cancel it/).waitFor()
    expect(await button('Move').count()).toBe(0)
  })

  test('does not advise the release of the keeper in a trim', async () => {
    await work({ 'kept-in-trim': 'collect' })
    await logIn('admin', 'topics/workflows')
    await button('Trim').click()
    await page.getByLabel('Remove events before').fill('end')
    const preview = page.getByRole('dialog').getByText(/keeper holds .* lower keepMs/)
    expect(await preview.textContent()).not.toContain('release')
  })

  test('says that the retry of a child does not continue its parent', async () => {
    await work({ pandora: 'sell' })
    await logIn('operator', 'workflows/pandora%2Fpaper')
    await button('Retry').click()
    await page.getByRole('dialog').getByText('does not continue its parent pandora').waitFor()
    expect(await page.getByRole('dialog').textContent()).toContain('retry the parent instead')
  })

  test('shows counts, queued runs, an ignored cancellation, and that no worker exists', async () => {
    await work({ stubborn: 'insist', again: 'print' }, 'queue')
    const flows = workflows(log, definitions, { topic: 'queue' })
    await flows.cancel('stubborn')
    await work({}, 'queue')
    await flows.retry('again')
    await flows.start('print', 'new', undefined, { tags: ['shop:1'] })
    await flows.start('print', 'later', undefined, { delayMs: 86_400_000 })
    await logIn('admin', 'workflows?topic=queue')
    await page.getByText('has no running worker').waitFor()
    for (const text of [
      /^new print Queued/,
      /^later print Delayed/,
      /^again print No worker/,
      /^stubborn insist Completed despite cancellation .*\["2"\]/,
    ])
      await row(text).waitFor()
    await page.getByText('Running 2 (1 queued)').waitFor()
    await assertNoBarriers()
    await page.getByLabel('Tag').fill('shop:1')
    await page.keyboard.press('Enter')
    await expect.poll(listed).toEqual(['new'])
  })

  test('shows the cause and the clean-up of a failure, and retries all failed runs of a workflow', async () => {
    await work({ held: 'book', first: 'book', second: 'book', other: 'print' }, 'seats')
    await logIn('admin', 'workflows/held?topic=seats')
    await page.getByText('caused by Error: Card declined (status 402)', { exact: true }).waitFor()
    await page.getByText('After the failure, the run ran release.').waitFor()
    await assertNoBarriers()
    await link('All runs').click()
    await link('Failed').click()
    await button('Retry all of book').click()
    await page.getByText('After the failure, 1 run ran release.').waitFor()
    await assertNoBarriers()
    await button('Retry 3 runs').click()
    await page.getByText('Failed 2', { exact: true }).waitFor()
    await expect.poll(async () => (await listed()).sort()).toEqual(['held', 'other'])
  })

  test('lists a suspended run, and shows how the code differs', async () => {
    await work({ egmont: 'collect' }, 'releases')
    const collect = (run: Run) => run.step('audit', () => true)
    const options = { topic: 'releases', watch: ['payments'], onError: () => undefined }
    await using worker = await workflows(log, { collect }, options).work()
    await log.append('payments', { type: 'Paid', tags: ['egmont'] })
    await worker.idle()
    await logIn('admin', 'workflows?topic=releases')
    await link('Suspended').click()
    await link('egmont').click()
    await page.getByText("the run began 'paid', but the code begins 'audit'").first().waitFor()
    await assertNoBarriers()
  })

  test('says which right is missing', async () => {
    await work({ clavigo: 'collect' })
    await logIn('reader', 'workflows/clavigo')
    await page.getByText('Cancel needs the permission append for the topic workflows.').waitFor()
    expect(await button('Cancel').count()).toBe(0)
    await button('Log out').click()
    await logIn('stranger', 'workflows/clavigo')
    await page.getByText('To see runs, you need the permission read').waitFor()
  })

  test('offers to force the retry of a run that has gone on after its error', async () => {
    await work({ letter: 'notify' })
    hasPaper = true
    const flows = workflows(log, definitions)
    await logIn('admin', 'workflows')
    await link('letter').click()
    await button('Retry').click()
    const dialog = page.getByRole('dialog')
    await dialog.getByLabel('Force it').check()
    await dialog.getByRole('button', { name: 'Retry' }).click()
    await dialog.waitFor({ state: 'hidden' })
    await work()
    expect(await flows.describe('letter')).toMatchObject({ state: 'completed' })
  })
})
