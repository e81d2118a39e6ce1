// The console's fields, chart, dialogs and menus, with a keyboard, a mouse and a finger.
import type { Client } from '@goethe/client'
import { beforeAll, describe, expect, test } from 'vitest'
import { PostgresServer, hasPostgres } from '../../packages/postgres/tests-support/postgres-server'
import { hasChromium } from './chromium'
import { waitMs } from './console-host'
import { ConsoleServer } from './console-server'
import type { ConsoleUser } from './console-user'

const range = (first: number, last: number): string[] =>
  Array.from({ length: last - first + 1 }, (_, at) => `${first + at}`)

const field = ({ page }: ConsoleUser, name: string) => page.locator(`.filter [name=${name}]`)
const assertValue = (user: ConsoleUser, name: string) =>
  expect.poll(() => field(user, name).inputValue(), { timeout: waitMs })
const assertFocus = ({ page }: ConsoleUser) =>
  expect.poll(
    () =>
      page.evaluate(() => {
        const active = document.activeElement!
        return active.matches('button, summary')
          ? active.textContent
          : (active.getAttribute('name') ?? active.localName)
      }),
    { timeout: waitMs },
  )

describe.skipIf(!hasChromium).each(['a directory', ...(hasPostgres ? ['PostgreSQL'] : [])])(
  'the controls of the console on %s',
  (store) => {
    let server: ConsoleServer
    let log: Client

    beforeAll(async () => {
      const database = store === 'PostgreSQL' ? await PostgresServer.start() : undefined
      server = await ConsoleServer.start(database?.address)
      log = server.log
      await log.append('batch', range(1, 250), { time: '2025-05-01T12:00Z' })
      for (const time of ['2023-01-01', '2024-01-15', '2024-12-31T23:00Z'])
        await log.append('months', time, { time })
      return async () => {
        await server[Symbol.asyncDispose]()
        await database?.[Symbol.asyncDispose]()
      }
    }, 200_000)

    test('From and To tell apart the events of a batch that has one time', async () => {
      const user = await server.visit('topics/batch')
      await field(user, 'from').fill('#100')
      await field(user, 'to').fill('#120')
      await user.button('Show').click()
      await user.assertTexts('.preview').toEqual(range(100, 119).toReversed())
      await user.assertTexts('figcaption').toEqual([expect.stringContaining('share their time')])
      await user.open('topics/batch?from=seq:100&to=seq:220&order=oldest')
      await user.assertTexts('.preview').toEqual(range(100, 199))
      await user.button('Later').click()
      await user.assertTexts('.preview').toEqual(range(200, 219))
      await user.assertTexts('.pager button').toEqual(['Earlier'])
    })

    test('From after To, and a page beyond the last, are explained', async () => {
      const user = await server.visit('topics/batch?from=2025-06-01&to=2025-01-01')
      await user.page.getByText('"From" must be earlier than "To"').waitFor()
      await user.open(`topics/batch?page=below_1_${Date.UTC(2020, 0)}`)
      await user.page.getByText('This page is beyond the last one').waitFor()
      await user.open('topics?page=9')
      await user.page.getByText('There is no page 9, so this is the last one').waitFor()
      expect(await user.page.getByRole('link', { name: 'batch' }).count()).toBe(1)
    })

    test('a drag in the chart reaches its edge, may leave the plot, and works with a finger', async () => {
      const user = await server.visit('topics/months', { hasTouch: true })
      const { page } = user
      const plot = async () => {
        await page.getByRole('img', { name: /^3 events/ }).waitFor()
        const { x, y, width } = (await page.locator('.chart .u-over').boundingBox())!
        return (share: number, below = 20) => ({ x: x + width * share, y: y + below })
      }
      const drag = async (from: { x: number; y: number }, to: typeof from) => {
        await page.mouse.move(from.x, from.y)
        await page.mouse.down()
        await page.mouse.move(to.x, to.y, { steps: 4 })
        await page.mouse.up()
      }
      let at = await plot()
      await drag(at(0.8), at(1))
      await user.assertTexts('.preview').toEqual(['2024-12-31T23:00Z'])

      const assertMiddle = async () => {
        await assertValue(user, 'from').toMatch(/^2023-08/)
        await assertValue(user, 'to').toMatch(/^2024-05/)
        await user.assertTexts('.preview').toEqual(['2024-01-15'])
      }
      await user.open('topics/months')
      at = await plot()
      await drag(at(0.31), at(0.69, 200))
      await assertMiddle()

      await user.open('topics/months')
      at = await plot()
      const session = await page.context().newCDPSession(page)
      for (const [type, touchPoints] of [
        ['touchStart', [at(0.31)]],
        ['touchMove', [at(0.5)]],
        ['touchMove', [at(0.69)]],
        ['touchEnd', []],
      ] as const)
        await session.send('Input.dispatchTouchEvent', { type, touchPoints: [...touchPoints] })
      await assertMiddle()
    })

    test('a large event shows its beginning, and no preview cuts a character in half', async () => {
      const family = '👨‍👩‍👧'
      await log.append(
        'large',
        JSON.stringify(Array.from({ length: 400_000 }, (_, at) => ({ at }))),
      )
      await log.append('emoji', `a${family.repeat(100)}`)
      const user = await server.visit('topics/large', {
        permissions: ['clipboard-read', 'clipboard-write'],
      })
      await user.page.locator('td.time button').click()
      await user.page.getByText('These are only the first 50,000 characters.').waitFor()
      expect(await user.page.locator('pre').textContent()).toHaveLength(50_000)
      await user.button('Copy all').click()
      await user.button('Copied').waitFor()
      const count = async () => JSON.parse(await navigator.clipboard.readText()).length
      expect(await user.page.evaluate(count)).toBe(400_000)
      await user.open('topics/emoji')
      await user.assertTexts('.preview').toEqual([`a${family.repeat(37)}`])
    })

    test('the focus stays after a dialog, a filter and a turn of the page, and Escape closes a menu', async () => {
      const user = await server.visit('topics/batch')
      const { keyboard } = user.page
      for (const close of [
        () => keyboard.press('Escape'),
        () => user.dialog.getByRole('button', { name: 'Cancel' }).press('Enter'),
      ]) {
        await user.button('Append').press('Enter')
        await user.dialog.waitFor()
        await close()
        await user.dialog.waitFor({ state: 'detached' })
        await assertFocus(user).toBe('Append')
      }
      await user.button('Older').press('Enter')
      await user.assertTexts('.preview').toEqual(range(51, 150).toReversed())
      await assertFocus(user).toBe('Older')
      await keyboard.press('Enter')
      await user.assertTexts('.preview').toEqual(range(1, 50).toReversed())
      await assertFocus(user).toBe('div')
      await keyboard.press('Tab')
      await assertFocus(user).toBe('Newer')

      await field(user, 'from').fill('#249')
      await keyboard.press('Enter')
      await user.assertTexts('.preview').toEqual(['250', '249'])
      await assertFocus(user).toBe('from')

      await user.page.getByText('Copy as').press('Enter')
      await user.button('curl').press('Escape')
      await user.button('curl').waitFor({ state: 'hidden' })
      await assertFocus(user).toBe('Copy as')

      await user.open('scheduled')
      await user.page.getByLabel('Key').fill('nothing')
      await keyboard.press('Enter')
      await user.page.getByText('The search has found no such key').waitFor()
      await assertFocus(user).toBe('key')
    })

    test('Enter in an untouched Append dialog stores nothing', async () => {
      await log.append('notes', 'first')
      const user = await server.visit('topics/notes')
      await user.button('Append').click()
      await user.dialog.getByLabel('Type').press('Enter')
      await user.dialog.getByLabel('Type').fill('Noted')
      await user.page.keyboard.press('Enter')
      await user.assertOutcome('success', /^Appended/)
      await assertFocus(user).toBe('Append')
      expect((await log.read('notes').toArray()).map(({ type }) => type)).toEqual([
        undefined,
        'Noted',
      ])
    })

    test('a change of the zone keeps a half-typed filter, and converts the other times', async () => {
      const user = await server.visit('topics/batch?from=2025-01-01')
      await field(user, 'tags').fill('half')
      await field(user, 'to').fill('2025-0')
      await user.page.getByLabel('Time zone').selectOption('Asia/Tokyo')
      await assertValue(user, 'from').toBe('2025-01-01 09:00:00')
      await assertValue(user, 'tags').toBe('half')
      await assertValue(user, 'to').toBe('2025-0')
    })

    test('a live view that begins during an outage gets the events of that outage', async () => {
      await log.append('feed', 'before')
      const user = await server.visit('topics/feed')
      await user.assertTexts('.preview').toEqual(['before'])
      await user.page.route(/\/v1\//, (route) => route.abort())
      await user.button('Live').click()
      await user.page.getByText('Interrupted. The view catches up').waitFor()
      await log.append('feed', 'during')
      await user.page.unrouteAll()
      await user.assertTexts('.preview').toEqual(['during'])
      await user.page.getByText('Following new events').waitFor()
    })
  },
)
