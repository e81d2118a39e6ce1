/** Programs whose costs or runtimes a release has harmed. They open their logs themselves. */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { vi } from 'vitest'
import { tempFolder } from '../../../../packages/core/tests-support/temp-folder.js'
import type { Program } from '../program.js'

export const resources: Program[] = [
  {
    title: 'slow subscribers wait while a service trims a few bytes of another topic',
    async run({ open, clock }) {
      // With these two methods the log looks after the store's space, and no thread decides how long that takes.
      const store = Object.assign(new MemoryLevel(), {
        approximateSize: async () => 0,
        compactRange: async () => undefined,
      })
      const log = await open(store)
      for (let at = 0; at < 100; at++) await log.append('news', 'n'.repeat(20_000))
      const readers = Array.from({ length: 50 }, () => log.read('news').batches())
      await Promise.all(readers.map((reader) => reader.next()))
      using iterators = vi.spyOn(store, 'iterator')
      for (let second = 1; second <= 20; second++) {
        if (second <= 3) {
          await log.append('ticks', 't')
          await log.trim('ticks', { before: second + 1 })
        }
        clock.advance(1000)
        for (let turn = 0; turn < 20; turn++) await setImmediate()
      }
      return { scansAgain: iterators.mock.calls.length >= readers.length }
    },
    gives: { scansAgain: false },
    ways: ['memory'],
  },
  {
    title: 'a program opens its directory twice on a runtime that numbers its descriptors itself',
    async run({ goethe }) {
      await using folder = await tempFolder()
      using _ = imitateDeno()
      const sequences = []
      for (const item of ['Faust', 'Egmont']) {
        await using log = await goethe.openLog(folder.path)
        sequences.push((await log.append('orders', item)).lastSequence)
      }
      return sequences
    },
    gives: [1, 2],
    // Only Linux lists the descriptors of a process.
    ways: process.platform === 'linux' ? ['memory'] : [],
  },
]

/** Gives lock files other numbers than Linux does, as Deno 2.7 does. It ends an endless loop of openings with an error. */
function imitateDeno(): Disposable {
  const { openSync, closeSync, fstatSync } = fs
  const offset = 100_000
  let openings = 0
  Object.assign(fs, {
    openSync(path: string, flags: string, mode?: number) {
      if (flags !== 'a+') return openSync(path, flags, mode)
      if (++openings > 20) throw new Error('The opening does not end')
      return openSync(path, flags, mode) + offset
    },
    closeSync: (file: number) => closeSync(file % offset),
    fstatSync: (file: number, options?: fs.StatOptions) => fstatSync(file % offset, options),
  })
  process.versions['deno'] = '2.7.9'
  syncBuiltinESMExports()
  return {
    [Symbol.dispose]() {
      delete process.versions['deno']
      Object.assign(fs, { openSync, closeSync, fstatSync })
      syncBuiltinESMExports()
    },
  }
}
