/** The workflows that perform a saga with undos. */
import type { Definitions, Run, Step, UndoInput } from '@goethe/workflows'
import { type Host, passTurns } from './application.js'
import { type Charge, type Saga, partsIn } from './undo-sagas.js'

/** What the bank has seen, by the names of the charges. */
export interface Accounts {
  readonly charges: Map<string, Set<string>>
  readonly refunds: Map<string, Set<string>>
}

export function undoWorkflows(host: Host, whole: Saga, accounts: Accounts): Definitions {
  const parts = new Map(partsIn(whole).map((part) => [part.name, part]))

  function book(side: 'charges' | 'refunds', name: string, key: string): void {
    if (host.isDead) throw new Error('The process is dead')
    host.judge.findings.trace.push(`  the bank ${side} ${name} under ${key}`)
    accounts[side].set(name, (accounts[side].get(name) ?? new Set<string>()).add(key))
  }

  async function charge(
    { name, trouble, turns }: Saga & Charge,
    { key, attempt }: Step,
  ): Promise<void> {
    await passTurns(turns)
    if (trouble === 'declined' || (trouble === 'busy' && attempt === 1)) throw new Error('Declined')
    book('charges', name, key)
    await passTurns(1)
    if (trouble === 'silent' || (trouble === 'lost' && attempt === 1)) throw new Error('No answer')
  }

  function refund({ name, refundTrouble }: Saga & Charge, { key, attempt }: Step): void {
    if (host.declined.has(name)) throw new Error('The refund was declined')
    if (accounts.charges.has(name)) book('refunds', name, key)
    if (refundTrouble === 'lost' && attempt === 1) throw new Error('No answer')
  }

  /** It takes back one operation, or all that a child has kept. */
  async function takeBack(
    run: Run,
    { input, key, result }: UndoInput<string | undefined>,
  ): Promise<void> {
    if (input !== undefined && accounts.charges.get(input)?.has(key) === false)
      host.judge.findings.add('misdirected', `the undo of ${input} got the key ${key}`)
    const names = input === undefined ? (result as string[]) : [input]
    const holds = names.filter((name) => parts.get(name)!.kind === 'hold')
    for (const part of names.map((name) => parts.get(name)!))
      if (part.kind === 'charge')
        await run.step(part.name, (step) => refund(part, step), { maxAttempts: 2 })
    await run.append(
      'release',
      'seats',
      holds.map((data) => ({ type: 'Released', data })),
    )
  }

  /** Returns the charges and holds whose results it has got. */
  async function saga(run: Run, first: string): Promise<string[]> {
    const kept: string[] = []
    async function perform(part: Saga): Promise<unknown> {
      const { name } = part
      const options = { undo: [takeBack, name] as const }
      if (part.releases?.includes(host.release) === false) return undefined
      switch (part.kind) {
        case 'charge':
          await run.step(name, (step) => charge(part, step), { maxAttempts: 2, ...options })
          return kept.push(name)
        case 'hold':
          await run.append(name, 'seats', { type: 'Held', data: name }, options)
          return kept.push(name)
        case 'child':
          return kept.push(
            ...(await run.child(name, saga, part.parts[0]!.name, { undo: takeBack })),
          )
        case 'sleep':
          return run.sleep(name, part.delayMs)
        case 'bug':
          throw new Error('The function gives up')
        case 'all':
          return Promise.all(part.parts.map(perform))
        case 'race':
          return Promise.race(part.parts.map(perform))
        case 'fallback':
          return perform(part.parts[0]!).catch(() => perform(part.parts[1]!))
        case 'loop':
          for (const one of part.parts) await perform(one)
          return undefined
      }
    }
    await perform(parts.get(first)!)
    return [...kept]
  }

  return { saga, takeBack }
}
