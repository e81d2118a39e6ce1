import type { EventLogApi } from '@goethe/core'
import { type Run, type RunUndo, type Undo, type UndoInput, type UndoOptions, workflowRuns, workflows } from '@goethe/workflows'

interface Order {
  cents: number
}

async function refund(run: Run, { input, key, result }: UndoInput<Order, string | undefined>): Promise<void> {
  await run.step('refund', () => [input.cents, key.trim(), result?.trim()].join())
}

async function release(run: Run, { key }: UndoInput): Promise<void> {
  await run.append('release', 'seats', key)
}

async function pay(run: Run, order: Order): Promise<string> {
  return run.step('charge', () => 'receipt', { undo: [refund, order] })
}

async function book(run: Run, order: Order): Promise<string> {
  const undo: Undo<Order, string> = [refund, order]
  const byName: UndoOptions = { undo: ['refund', order] }
  await run.append('reserve', 'seats', 'taken', { undo: release })
  await run.decide('count', 'seats', { initial: () => 0, evolve: (count) => count + 1, undo: 'release' }, (count) => [{ data: count }])
  await run.child('deposit', 'pay', order, byName)
  return run.child('rest', pay, order, { undo })
}

export async function start(log: EventLogApi): Promise<void> {
  await workflows(log, { book, pay, refund, release }).start('book', 'trip', { cents: 100 })
}

export async function owed(log: EventLogApi, id: string): Promise<unknown[]> {
  const { isUndoing, isOwing, isUndone, undos = [] } = await workflowRuns(log).describe(id)
  const flags: (true | undefined)[] = [isUndoing, isOwing, isUndone]
  return [flags, undos.map(({ name, workflow, input, state, child }) => [name.trim(), workflow.trim(), input, isSettled[state], child?.trim()])]
}

const isSettled: Record<RunUndo['state'], boolean> = { owed: false, running: false, failed: false, undone: true, skipped: true }

// A program's own tests build these values.
export const undone: UndoInput<Order, string> = { input: { cents: 100 }, key: 'trip/charge', result: 'receipt' }
export const listed: RunUndo = { name: 'charge', workflow: 'refund', input: undefined, state: 'owed' }
