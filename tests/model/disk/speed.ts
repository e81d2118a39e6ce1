import { Random } from '../../../packages/core/tests-support/random.js'

/**
 * The store measures its disk, and leaves its fast paths if that is slow. This replaces the stopwatch of the process,
 * so that the seed chooses the paths, and the machine does not.
 */
export function simulateSpeed(seed: Random): Disposable {
  const random = new Random(seed.int(0, 2 ** 31))
  const slowShare = seed.pick([0, 0, 0, 0.02, 0.3])
  let nowMs = performance.now()
  performance.now = () => (nowMs += random.chance(slowShare) ? 12 : 0.02)
  return { [Symbol.dispose]: () => void Reflect.deleteProperty(performance, 'now') }
}
