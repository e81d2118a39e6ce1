/** Random sagas that declare their refunds with `undo`. Their releases also remove and rename charges. */
import type { Random } from '../../packages/core/tests-support/random.js'

export interface Charge {
  kind: 'charge'
  /** The bank declines the charge, is busy at first, or makes it and loses its first answer or all of them. */
  trouble: 'declined' | 'busy' | 'lost' | 'silent' | undefined
  /** The bank refuses the refund until somebody mends it, or loses its first answer. */
  refundTrouble: 'declined' | 'lost' | undefined
  turns: number
}

type Shape =
  | Charge
  | { kind: 'hold' | 'bug' }
  | { kind: 'sleep'; delayMs: number }
  | { kind: 'loop' | 'all' | 'race' | 'fallback' | 'child'; parts: Saga[] }

export type Saga = Shape & {
  name: string
  /** The releases whose code has this part. Default: all. */
  releases?: number[]
}

export function generateUndoSaga(random: Random, hasReleases: boolean): Saga {
  let count = 0
  const named = (shape: Shape): Saga => ({ name: `${shape.kind}${count++}`, ...shape })
  const sleep = (): Saga => named({ kind: 'sleep', delayMs: random.pick([0, 1000, 20_000]) })
  const loop = (...parts: Saga[]): Saga => named({ kind: 'loop', parts })

  function charge(risk = 0.08): Saga {
    return named({
      kind: 'charge',
      trouble: random.pick<Charge['trouble']>(
        random.chance(risk) ? ['declined', 'silent'] : [undefined, undefined, 'busy', 'lost'],
      ),
      refundTrouble: random.chance(0.3) ? random.pick(['declined', 'lost'] as const) : undefined,
      turns: random.pick([0, 1, 3, 10, 30]),
    })
  }

  function edited(): Saga {
    const [old, next] = [
      { ...charge(), releases: [0] },
      { ...charge(), releases: [1, 2] },
    ]
    return random.pick([old, next, loop(old, next), { ...named({ kind: 'bug' }), releases: [0] }])
  }

  function part(depth: number): Saga {
    if (hasReleases && random.chance(0.15)) return edited()
    if (depth === 0 || random.chance(0.4))
      return random.pick([charge, charge, sleep, () => named({ kind: 'hold' })])()
    const branch = (): Saga => loop(part(depth - 1), part(depth - 1))
    const kind = random.pick(['all', 'race', 'deadline', 'fallback', 'child', 'child'] as const)
    if (kind === 'child') return named({ kind, parts: [branch()] })
    if (kind === 'fallback') return named({ kind, parts: [charge(0.5), charge()] })
    if (kind !== 'deadline') return named({ kind, parts: [branch(), branch()] })
    return named({ kind: 'race', parts: [branch(), loop(sleep(), named({ kind: 'bug' }))] })
  }

  return loop(part(2), charge(), sleep(), part(2))
}

export function partsIn(saga: Saga): Saga[] {
  return [saga, ...('parts' in saga ? saga.parts.flatMap(partsIn) : [])]
}
