/** Random sagas. Nobody confirms their bookings, so each run is cancelled in the end, and must refund all its charges. */
import type { Random } from '../../packages/core/tests-support/random.js'
import type { Shape, Task } from './tasks.js'

export function generateSaga(random: Random, hasReleases: boolean, awaitsChildren: boolean): Task {
  let count = 0
  const task = (shape: Shape): Task => ({
    ...shape,
    item: `item${count}`,
    name: `${shape.kind}${count++}`,
  })
  const turns = (): number => random.pick([0, 1, 3, 10, 30])

  function booking(depth: number): Task {
    const charge = task({
      kind: 'pay',
      turns: turns(),
      trouble: random.pick([undefined, undefined, 'lost'] as const),
      shielded: random.pick([undefined, true] as const),
    })
    const refund = task({
      kind: 'pay',
      turns: turns(),
      trouble: random.pick([undefined, 'lost', 'busy', 'busy', 'declined'] as const),
      shielded: true,
      refunds: charge.item,
    })
    const first =
      awaitsChildren && random.chance(0.3) ? task({ kind: 'child', parts: [charge] }) : charge
    const rest = random.chance(0.3) ? branch(depth + 1) : edited(task({ kind: 'forever' }))
    const parts = [task({ kind: 'loop', parts: [first, rest] }), refund]
    return task({ kind: 'booking', parts })
  }

  function branch(depth: number): Task {
    if (!random.chance([0.9, 0.4, 0.2][depth] ?? 0)) return edited(booking(depth))
    const kind = random.pick(['all', 'all', 'race', 'race', 'awaitLate', 'child'] as const)
    const parts = [branch(depth + 1)]
    if (kind !== 'child') {
      const other = random.chance(0.3) ? task({ kind: 'forever' }) : branch(depth + 1)
      parts.splice(random.int(0, 1), 0, other)
    }
    return edited(task({ kind, parts }))
  }

  /** Lets a release add or remove an operation before this task. */
  function edited(next: Task): Task {
    if (!hasReleases || random.chance(0.75)) return next
    const changed = random.chance(0.2)
      ? task({ kind: 'sleep', delayMs: 20_000 })
      : task({ kind: 'pay', turns: 1, readsResult: random.chance(0.5) })
    const releases = random.pick([[0], [1], [1, 2], [1, 2], [2]])
    return task({ kind: 'loop', parts: [{ ...changed, releases }, next] })
  }

  return branch(0)
}
