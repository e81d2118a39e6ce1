/** Random workflows as data. They have the shapes that people write, including careless ones. */
import type { Random } from '../../packages/core/tests-support/random.js'

export interface Payment {
  kind: 'pay'
  /** The bank declines the item until somebody mends it, or is busy at the first attempt, or its answer gets lost or never comes. */
  trouble?: 'declined' | 'busy' | 'lost' | 'hangs' | undefined
  /** Turns of the event loop that the call takes. */
  turns: number
  /** True if the function reads a field of the result, as most do. */
  readsResult?: boolean
  shielded?: true | undefined
  /** The item whose charge this payment takes back. */
  refunds?: string
}

export type Shape =
  | Payment
  | { kind: 'note' | 'wait' | 'instalments' | 'forever' }
  | { kind: 'sleep'; delayMs: number }
  | { kind: Combination; parts: Task[] }
  /** Its first part is in a `try`, and its second in the `catch`. */
  | { kind: 'booking'; parts: Task[] }

/** `item` says what a task is meant for, and is unique. `name` names its operation, and may repeat. */
export type Task = Shape & {
  item: string
  name: string
  /** The releases whose code has the task at this place. A moved task is at two places. Default: all. */
  releases?: number[]
  /** True if a release moves an operation behind it. For a run that waits in that operation, it is an added step. */
  isPassedByMove?: true | undefined
}

const loops = ['loop', 'skipErrors', 'collectErrors'] as const
const fans = ['all', 'allSettled', 'lanes', 'successes'] as const
const others = ['awaitLate', 'race', 'child', 'cleanUp'] as const

/** Only a run or a child can have 'stages', which `continueWith` joins. */
type Combination = (typeof loops | typeof fans | typeof others)[number] | 'stages'

export interface Style {
  /** Where the items use the same names for their operations. */
  readonly repeatsNames: 'nowhere' | 'inLoops' | 'everywhere'
  readonly hasReleases: boolean
  /** True if a renamed step pays the same item, which a restore, `force` or an earlier release would pay twice. */
  readonly keepsItems: boolean
}

export function generate(random: Random, style: Style): Task {
  return new Generator(random, style).workflow(0)
}

export function tasksIn(task: Task): Task[] {
  return [task, ...('parts' in task ? task.parts.flatMap(tasksIn) : [])]
}

/** The items without whose payment the task cannot succeed. */
export function neededItems(task: Task): string[] {
  if (task.kind === 'pay') return task.releases ? [] : [task.item]
  const mayOmit = ['skipErrors', 'allSettled', 'race'].includes(task.kind)
  return 'parts' in task && !mayOmit ? task.parts.flatMap(neededItems) : []
}

export function linesOf(task: Task): string[] {
  const { kind, item, name, parts, ...rest } = { parts: [], ...task }
  const details = Object.keys(rest).length > 0 ? ` ${JSON.stringify(rest)}` : ''
  const inner = parts.flatMap(linesOf).map((line) => `  ${line}`)
  return [`${kind} '${name}' for ${item}${details}`, ...inner]
}

class Generator {
  readonly #random: Random
  readonly #style: Style
  #count = 0

  constructor(random: Random, style: Style) {
    this.#random = random
    this.#style = style
  }

  workflow(depth: number): Task {
    if (this.#random.chance(0.85)) return this.#body(depth)
    return this.#repeated('stages', this.#body(depth + 1), true)
  }

  #body(depth: number): Task {
    const first = this.#random.chance([1, 0.6, 0.2][depth] ?? 0)
    const parts = [first ? this.#combination(depth + 1) : this.#payment()]
    if (this.#random.chance(0.7)) parts.push(this.#leaf())
    if (this.#random.chance(0.15)) parts.unshift(this.#leaf())
    if (this.#style.hasReleases && this.#random.chance(0.5)) this.#edit(parts)
    // The run must last until a release meets it.
    if (this.#style.hasReleases && depth === 0)
      parts.push(this.#task({ kind: 'sleep', delayMs: 40_000 }))
    return parts.length === 1 ? parts[0]! : this.#task({ kind: 'loop', parts })
  }

  /** Lets a release add, remove, rename or move an operation among these parts, or in a branch of a race among them. */
  #edit(parts: Task[]): void {
    const random = this.#random
    const releases = random.pick([[0], [0], [1], [1, 2], [1, 2], [2]])
    const otherReleases = [0, 1, 2].filter((release) => !releases.includes(release))
    const branches = parts.flatMap((part) => (part.kind === 'race' ? part.parts : []))
    const lists = [
      parts,
      ...branches.flatMap((branch) => (branch.kind === 'loop' ? [branch.parts] : [])),
    ]
    const insert = (...tasks: Task[]): void => {
      const list = random.pick(lists)
      list.splice(random.int(0, list.length), 0, ...tasks)
    }
    const { keepsItems } = this.#style
    const edit = keepsItems
      ? 'rename'
      : random.pick(['add or remove', 'add or remove', 'rename', 'move'])
    const isSleep = edit !== 'rename' && random.chance(0.3)
    const changed = isSleep
      ? this.#task({ kind: 'sleep', delayMs: 20_000 })
      : this.#changedPayment()
    const renamed =
      edit === 'rename'
        ? [
            {
              ...this.#changedPayment(),
              releases: otherReleases,
              ...(keepsItems && { item: changed.item }),
            },
          ]
        : []
    insert({ ...changed, releases }, ...renamed)
    if (edit !== 'move') return
    insert({ ...changed, releases: otherReleases })
    const all = parts.flatMap(tasksIn)
    const lastPlace = all.findLastIndex(({ item }) => item === changed.item)
    for (const task of all.slice(0, lastPlace)) task.isPassedByMove = true
  }

  /** A lost answer makes it slow enough to decide a race. */
  #changedPayment(): Task {
    const trouble = this.#random.chance(0.3) ? 'lost' : undefined
    return this.#task({ kind: 'pay', turns: 1, readsResult: this.#random.chance(0.5), trouble })
  }

  #combination(depth: number): Task {
    const { repeatsNames, hasReleases } = this.#style
    if (hasReleases && this.#random.chance(0.3)) return this.#closeRace()
    // These shapes are the likeliest to go wrong in this style.
    const risky = hasReleases ? 'race' : repeatsNames === 'nowhere' ? 'child' : 'collectErrors'
    const kinds = [...loops, ...fans, ...others, 'child', 'lanes'] as const
    const kind = this.#random.chance(0.25) ? risky : this.#random.pick(kinds)
    switch (kind) {
      case 'child':
        return this.#task({ kind, parts: [this.workflow(depth)] })
      case 'cleanUp':
        return this.#task({ kind, parts: [this.#body(depth)] })
      case 'awaitLate':
      case 'race': {
        const rival = this.#random.chance(0.5) ? this.#leaf() : this.#body(depth)
        return this.#task({ kind, parts: [this.#body(depth), rival] })
      }
      case 'loop':
      case 'skipErrors':
      case 'collectErrors':
        return this.#repeated(kind, this.#body(depth), repeatsNames !== 'nowhere')
      case 'all':
      case 'allSettled':
        return this.#repeated(kind, this.#body(depth), repeatsNames === 'everywhere')
      case 'successes': {
        const body = this.#task({ kind: 'loop', parts: [this.#payment(), this.#body(depth + 1)] })
        return this.#repeated(kind, body, repeatsNames !== 'nowhere')
      }
      case 'lanes': {
        const parts = [this.#body(depth + 1), this.#task({ kind: 'note' })]
        const body = this.#task({ kind: 'loop', parts })
        return this.#repeated(kind, body, repeatsNames === 'everywhere')
      }
    }
  }

  /** Its branches take about the same time, so the edit of one often decides the race. */
  #closeRace(): Task {
    const branches = [[this.#payment()], [this.#payment(), this.#payment()]]
    this.#edit(branches[0]!)
    if (this.#random.chance(0.3)) this.#edit(branches[1]!)
    return this.#task({
      kind: 'race',
      parts: branches.map((parts) => this.#task({ kind: 'loop', parts })),
    })
  }

  /** The same code for several items, each with its own luck at the bank. */
  #repeated(kind: Combination, body: Task, keepsNames: boolean): Task {
    const random = this.#random
    const numbered = new Set(
      tasksIn(body)
        .filter(() => !keepsNames || random.chance(0.15))
        .map(({ name }) => name),
    )
    // Some items need no gift, no reminder or no second parcel.
    const hasConditions = random.chance(0.3)
    const applies = (task: Task): boolean =>
      !hasConditions || task.kind !== 'loop' || random.chance(0.75)
    const copy = (task: Task, index: number): Task => ({
      ...task,
      ...(task.kind === 'pay' && !task.releases && this.#luck()),
      ...('parts' in task && {
        parts: task.parts.filter(() => applies(task)).map((part) => copy(part, index)),
      }),
      item: `${task.item}.${index}`,
      name: numbered.has(task.name) ? `${task.name}.${index}` : task.name,
    })
    const isSmall = tasksIn(body).length < 6
    const length = isSmall ? this.#random.int(2, kind === 'lanes' ? 8 : 3) : 2
    return this.#task({ kind, parts: Array.from({ length }, (_, index) => copy(body, index)) })
  }

  #leaf(): Task {
    const kind = this.#random.pick(['pay', 'pay', 'note', 'sleep', 'wait'] as const)
    if (kind === 'pay') return this.#payment()
    if (kind === 'sleep') return this.#task({ kind, delayMs: this.#random.pick([1000, 20_000]) })
    const repeats = kind === 'wait' && this.#random.chance(0.3)
    return this.#task({ kind: repeats ? 'instalments' : kind })
  }

  #payment(): Task {
    return this.#task({ kind: 'pay', readsResult: this.#random.chance(0.5), ...this.#luck() })
  }

  #luck(): Pick<Payment, 'trouble' | 'turns'> {
    const trouble = this.#random.pick([
      'declined',
      'declined',
      'declined',
      'lost',
      'hangs',
    ] as const)
    return {
      trouble: this.#random.chance(0.3) ? trouble : undefined,
      turns: this.#random.pick([0, 1, 3, 10, 30]),
    }
  }

  #task(shape: Shape): Task {
    const number = this.#count++
    return { ...shape, item: `item${number}`, name: `${shape.kind}${number}` }
  }
}
