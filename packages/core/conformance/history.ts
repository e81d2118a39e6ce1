import { assertEqual, assertRejectsWithArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import { payload } from './support.js'

export function historyTests({ group, test }: Suite): void {
  group('history', () => {
    test('a log includes each point at which it has stood', async ({ log }) => {
      const points = [(await log.history()).point]
      await log.append('a', payload('1'))
      points.push((await log.history()).point)
      await log.cursor('a', 'mailer').seek('end')
      points.push((await log.history()).point)
      await log.schedule('a', payload('later'), { key: 'later', delayMs: 86_400_000 })
      points.push((await log.history()).point)
      assertEqual(new Set(points).size, 4, 'different points')
      for (const includes of points)
        assertEqual(await log.history({ includes }), { point: points[3], includes: true })
    })

    test('the point of an event stays when the log goes on', async ({ log }) => {
      const { lastId: at } = await log.append('a', payload('1'))
      const first = await log.history({ at })
      await log.append('a', payload('2'))
      await log.deleteTopic('a')
      assertEqual(await log.history({ at }), { point: first.point, includes: undefined })
      assertEqual((await log.history({ includes: first.point })).includes, true)
    })

    test('a log does not include a point of another one', async (subject) => {
      const other = await subject.another()
      await subject.log.append('a', payload('1'))
      await other.log.append('a', payload('1'))
      await subject.log.append('a', payload('2'))
      const { point } = await other.log.history()
      assertEqual((await subject.log.history({ includes: point })).includes, false)
    })

    test('wrong arguments are refused', async ({ log }) => {
      for (const options of [{ includes: 'yesterday' }, { includes: '' }, { at: 1 }, { at: -1n }])
        await assertRejectsWithArgumentError(() => log.history(options as never))
    })
  })
}
