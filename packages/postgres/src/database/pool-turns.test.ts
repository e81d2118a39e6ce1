import { manualClock } from '@goethe/core/testing'
import { describe, expect, test } from 'vitest'
import { PoolTurns, type TurnKind } from './pool-turns.js'

/** A pool with two open connections, which opens another whenever a call finds none. */
function simulate(options: { max: number; maxUses?: number } = { max: 8 }) {
  const clock = manualClock()
  const pool = { options, totalCount: 2 }
  const turns = new PoolTurns(pool, clock)
  let running = 0
  /** The returned array fills with the times that the calls have waited. */
  function call(kind: TurnKind, count: number, durationMs: number, onEnd?: () => void): number[] {
    const askedAtMs = clock.elapsedMs()
    const waitsMs: number[] = []
    for (let left = count; left > 0; left--) {
      turns.ask({
        kind,
        begin() {
          waitsMs.push(clock.elapsedMs() - askedAtMs)
          pool.totalCount = Math.min(Math.max(pool.totalCount, ++running), options.max)
          clock.setTimer(() => {
            running--
            turns.end(this)
            onEnd?.()
          }, durationMs)
        },
      })
    }
    return waitsMs
  }
  const repeat = (kind: TurnKind): void => void call(kind, 1, 10, () => repeat(kind))
  return { clock, pool, turns, call, repeat }
}

const blockedMs = 60_000

describe('the turns of a pool', () => {
  test.each([
    ['cursors', 10, 12_000, 2],
    ['urgent', 10, 12_000, 2],
    ['cursors', 80, 12_000, 2],
    ['cursors', 10, 100, 6],
    ['urgent', 10, 100, 6],
    ['cursors', 80, 2000, 6],
  ] as const)(
    'six %s calls of %i ms every %i ms use %i connections',
    (kind, durationMs, everyMs, count) => {
      const { clock, pool, call } = simulate()
      for (let burst = 0; burst < 50; burst++) {
        const waitsMs = call(kind, 6, durationMs)
        clock.advance(everyMs)
        expect(waitsMs).toHaveLength(6)
      }
      expect(pool.totalCount).toBe(count)
    },
  )

  test('busy workers have all their connections after 400 ms', () => {
    const { clock, pool, repeat } = simulate({ max: 40 })
    for (let worker = 0; worker < 50; worker++) repeat('cursors')
    clock.advance(400)
    expect(pool.totalCount).toBe(30)
  })

  test.each([
    ['urgent', [50, 50, 50]],
    ['cursors', [200, 400, 400]],
    ['snapshot', [0, 0, 0]],
  ] as const)('behind blocked calls, %s calls wait %j ms', (kind, expected) => {
    const { clock, call } = simulate()
    call('cursors', 2, blockedMs)
    const waitsMs = call(kind, 3, blockedMs)
    clock.advance(1000)
    expect(waitsMs).toEqual(expected)
  })

  test('the end of a period does not prolong a wait', () => {
    const { clock, call } = simulate()
    call('cursors', 3, 10)
    clock.advance(9900)
    const waitsMs = call('cursors', 5, blockedMs)
    clock.advance(1000)
    expect(waitsMs).toEqual([0, 0, 190, 390, 390])
  })

  test('an urgent call goes before waiting workers', () => {
    const { clock, call } = simulate()
    call('cursors', 20, 10)
    const waitsMs = call('urgent', 1, 10)
    clock.advance(100)
    expect(waitsMs).toEqual([10])
  })

  test('no call waits for the connection of a snapshot while the pool has room', () => {
    const { call } = simulate()
    call('snapshot', 2, blockedMs)
    expect(call('cursors', 2, 10)).toEqual([0, 0])
  })

  test('a second snapshot gets its turn in a pool that is always busy', () => {
    const { clock, call, repeat } = simulate()
    call('snapshot', 1, blockedMs)
    for (let loops = 0; loops < 16; loops++) repeat('urgent')
    clock.advance(1000)
    const waitsMs = call('snapshot', 1, blockedMs)
    clock.advance(1000)
    expect(waitsMs).toHaveLength(1)
  })

  test('no call waits if the pool uses each connection once', () => {
    expect(simulate({ max: 8, maxUses: 1 }).call('cursors', 6, 10)).toHaveLength(6)
  })

  test('no call waits after a worker with a short lease has called', () => {
    const { clock, turns, call } = simulate()
    const waitsMs = call('cursors', 4, blockedMs)
    turns.noteLease(30_000)
    clock.advance(10)
    turns.noteLease(500)
    expect(waitsMs).toEqual([0, 0, 10, 10])
  })

  test.each(['urgent', 'cursors'] as const)(
    'in a full database, %s calls go before further snapshots',
    (kind) => {
      const { clock, turns, call } = simulate()
      turns.noteRefusal()
      call('snapshot', 20, 100)
      const waitsMs = call(kind, 1, 10)
      clock.advance(2000)
      expect(waitsMs).toEqual([100])
    },
  )

  test.each(['cursors', 'snapshot'] as const)(
    'in a full database, urgent calls starve no %s call',
    (kind) => {
      const { clock, turns, call, repeat } = simulate()
      turns.noteRefusal()
      for (let caller = 0; caller < 4; caller++) repeat('urgent')
      const waitsMs = call(kind, 1, 10)
      clock.advance(100)
      expect(waitsMs).toEqual([20])
    },
  )
})
