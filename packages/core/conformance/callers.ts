import type { EventLogApi } from '../src/contract/api/api.js'
import { assert, assertEqual } from './assert.js'
import type { Suite } from './suite.js'
import { payload } from './support.js'

const one = payload('one')

/** Calls that are refused only after something was waited for. */
const refusedCalls: [name: string, call: (log: EventLogApi) => Promise<unknown>][] = [
  ['append', (log) => log.append('a', one, { expect: 7 })],
  ['appendAll', (log) => log.appendAll([{ topic: 'a', payloads: one, expect: 7 }])],
  ['describe', (log) => log.describe('none')],
  ['trim', (log) => log.trim('none', { before: 1 })],
  ['deleteTopic', (log) => log.deleteTopic('none')],
  ['a commit of a cursor', (log) => log.cursor('a', 'm').commit({ id: 1n, sequence: 9 })],
]

/** A signal that knows who listens to it. */
class CountingSignal {
  aborted = false
  listeners = 0
  readonly #listeners = new Set<() => void>()
  addEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners.add(listener)
    this.listeners = Math.max(this.listeners, this.#listeners.size)
  }
  removeEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners.delete(listener)
  }
  get left(): number {
    return this.#listeners.size
  }
  abort(): void {
    this.aborted = true
    for (const listener of [...this.#listeners]) {
      this.#listeners.delete(listener)
      listener()
    }
  }
}

export function callerTests({ group, test }: Suite): void {
  group('the stack of a rejection', () => {
    for (const [name, call] of refusedCalls) {
      test(`names the function that called ${name}`, async ({ log }) => {
        await log.append('a', one)
        const placeOrder = async (): Promise<void> => {
          await call(log)
        }
        const error = await placeOrder().then(
          () => undefined,
          (reason: unknown) => reason as Error,
        )
        assert(error !== undefined, `${name} should have been refused`)
        assert(error.stack!.includes('placeOrder'), `placeOrder is not in: ${error.stack}`)
      })
    }
  })

  group('one signal for many calls', () => {
    test('has one listener, and none once they have ended', async ({ log }) => {
      const signal = new CountingSignal()
      await log.append('a', one)
      const iterators = Array.from({ length: 12 }, (_, at) => [
        log.read('a', { follow: true, signal })[Symbol.asyncIterator](),
        log.consumer('a', `c${at}`, { signal })[Symbol.asyncIterator](),
      ]).flat()
      await Promise.all(iterators.map((iterator) => iterator.next()))
      await Promise.all(iterators.map(() => log.append('b', one, { signal })))
      const waiting = Promise.allSettled(iterators.map((iterator) => iterator.next()))
      signal.abort()
      const codes = (await waiting).map((outcome) => {
        return outcome.status === 'rejected'
          ? (outcome.reason as { code?: string }).code
          : undefined
      })
      assertEqual(
        codes,
        iterators.map(() => 'GOETHE_ABORTED'),
      )
      assertEqual([signal.listeners, signal.left], [1, 0])
    })
  })
}
