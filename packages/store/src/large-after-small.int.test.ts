import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { Store } from '../../core/src/level/store/store.js'
import { openLog } from './index.js'

const large = new Uint8Array(500_000).fill(7)

it.for([{}, { reverse: true }, { limit: 100 }, { limit: 100, reverse: true }])(
  'a read of all topics with %o fetches few large blocks at once, also after small ones',
  async (options) => {
    const folder = await mkdtemp(join(tmpdir(), 'goethe-sizes-'))
    onTestFinished(() => rm(folder, { recursive: true, force: true }))
    await using log = await openLog(folder, { durability: 'os' })
    const append = (count: number, name: string, payload: string | Uint8Array) =>
      Promise.all(Array.from({ length: count }, (_, at) => log.append(`${name}-${at}`, payload)))
    await append(40, 'before', 'x')
    await append(20, 'large', large)
    await append(40, 'after', 'x')
    const getMany = vi.spyOn(Store.prototype, 'getMany')
    onTestFinished(() => getMany.mockRestore())
    expect(await log.read('*', options).toArray()).toHaveLength(100)
    const fetches = await Promise.all(getMany.mock.results.map(({ value }) => value))
    const sizes = fetches.map((values: (Uint8Array | undefined)[]) =>
      values.reduce((sum, value) => sum + (value?.length ?? 0), 0),
    )
    expect(Math.max(...sizes)).toBeGreaterThan(large.length)
    expect(Math.max(...sizes)).toBeLessThan(4 * large.length)
  },
)
