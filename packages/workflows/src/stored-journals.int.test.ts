/** The real code of an earlier release writes a journal, and the present one takes it over. Format 4 has its tests in undo/. */
import { describe, expect, test } from 'vitest'
import {
  hasLastRelease,
  release06,
  release07,
  release08,
} from '../../../scripts/programs/released-engine.ts'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useBareDatabase } from '../../postgres/tests-support/test-database.js'
import { type OpenLog, inMemory } from '../tests-support/logs.js'
import { inReusedSchema } from '../tests-support/reused-schema.js'
import { paid } from '../tests-support/set-up.js'
import { Shop } from '../tests-support/shop.js'

/** Lets the old release store a run that waits, and the copy of that run. */
async function storeWaitingOrder(shop: Shop, input: unknown): Promise<void> {
  await shop.old.start('order', 'a', input)
  await shop.turns('old')
  expect((await shop.old.sweep({ keepMs: 0 })).carried).toBe(1)
}

async function finishOrderWithRetry(shop: Shop): Promise<void> {
  await shop.turns('new')
  await shop.new.sweep({ keepMs: 0 })
  shop.isBroken = true
  await shop.log.append('payments', paid(1))
  await shop.turns('new')
  shop.isBroken = false
  await shop.new.retry('a')
  await shop.turns('new')
  expect(shop.work).toEqual(['reserve by old', 'ship by new', 'ship by new'])
}

function testStoredJournals(open: OpenLog): void {
  test('a run of format 1 keeps its keys and its plain values through a sweep and a retry', async () => {
    const shop = await Shop.open(open, release06)
    const input = { json: '2026-01-01T00:00:00.000Z', types: ['Date'], meta: { values: ['Date'] } }
    await storeWaitingOrder(shop, input)
    await finishOrderWithRetry(shop)
    expect(shop.steps.map(({ key }) => key)).toEqual([
      'a#reserve',
      'a/parcel#ship',
      'a/parcel#ship',
    ])
    expect(await shop.new.result('a')).toEqual(input)
  })

  test('a run of format 2 keeps its uid and its typed values through a sweep and a retry', async () => {
    const shop = await Shop.open(open, release07)
    const input = { at: new Date(0), cents: 5n }
    await storeWaitingOrder(shop, input)
    await finishOrderWithRetry(shop)
    const [reserve, ...ships] = shop.steps.map(({ key }) => key)
    const ship = reserve!.replace('a#reserve#', 'a/parcel#ship#')
    expect(ships).toEqual([ship, ship])
    expect(await shop.new.result('a')).toEqual(input)
  })

  test('a child of format 3 finishes the clean-up that it has begun', async () => {
    const shop = await Shop.open(open, release08, { strict: true })
    await shop.old.start('trip', 'a')
    await shop.turns('old')
    await shop.old.cancel('a')
    await shop.turns('old')
    await shop.new.sweep({ keepMs: 0 })
    await shop.turns('new')
    expect(shop.work).toEqual(['refund by old', 'refund by new'])
    expect(shop.steps[1]!.key).toBe(shop.steps[0]!.key)
    expect(await shop.new.counts()).toMatchObject({ failed: 0, waiting: 0, running: 0 })
  })

  test("the stored cursor 'quiet-keeper' does not keep a sweep from trimming", async () => {
    const shop = await Shop.open(open, release07)
    await storeWaitingOrder(shop, 'sent')
    expect(await shop.log.cursors({ topic: 'workflows' })).toContainEqual(
      expect.objectContaining({ consumer: 'quiet-keeper', hold: true }),
    )
    const { last } = await shop.log.describe('workflows')
    await shop.new.sweep({ keepMs: 0 })
    expect((await shop.log.describe('workflows')).first!.id).toBeGreaterThan(last.id)
  })
}

describe.skipIf(!hasLastRelease())('a journal of an earlier release', () => {
  describe('in memory', () => {
    testStoredJournals(inMemory)
  })
  describe.skipIf(!hasPostgres)('in PostgreSQL', () => {
    testStoredJournals(inReusedSchema(useBareDatabase()))
  })
})
