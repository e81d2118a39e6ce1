/** Runs commands on accounts with a tag each, and knows which of them were acknowledged. */
import assert from 'node:assert/strict'
import { type Client, connect } from '@goethe/client'
import { decide } from '@goethe/core'
import { patient } from '../server/steady-appends.js'

const accounts = 200
/** The first accounts get no commands, and can be erased. */
const erasable = 10
const filledEvents = 100
const callers = 4

const matchOf = (account: number) => ({ tags: [`account:${account}`] })

export class Accounts implements AsyncDisposable {
  commands = 0
  readonly #log: Client
  readonly #counts = Array.from({ length: accounts }, () => filledEvents)
  #erased = 0

  constructor(addresses: readonly string[]) {
    this.#log = connect([...addresses], patient)
  }

  async fill(): Promise<void> {
    for (let data = 0; data < filledEvents; data++) {
      const events = this.#counts.map((_, account) => ({ ...matchOf(account), data }))
      await this.#log.append('accounts', events)
    }
  }

  async eraseOne(): Promise<void> {
    await this.#log.redact('accounts', {
      match: matchOf(this.#erased),
      reason: 'asked',
      keepTags: [],
    })
    this.#counts[this.#erased++] = 0
  }

  /** No command may fail. */
  async commandDuring(work: () => Promise<void>): Promise<void> {
    const end = new AbortController()
    const call = async (): Promise<void> => {
      while (!end.signal.aborted) {
        const account = erasable + (this.commands++ % (accounts - erasable))
        const match = matchOf(account)
        const counter = { match, initial: () => 0, evolve: (count: number) => count + 1 }
        await decide(this.#log, 'accounts', counter, (data) => [{ ...match, data }])
        this.#counts[account]!++
      }
    }
    await Promise.all([work().finally(() => end.abort()), ...Array.from({ length: callers }, call)])
  }

  /** A member must find each acknowledged event once, by its tag. */
  async check(address: string): Promise<void> {
    await using log = connect(address, patient)
    await log.describe('accounts', { consistency: 'linearizable' })
    for (const [account, length] of this.#counts.entries()) {
      const events = await log.read('accounts', { match: matchOf(account) }).toArray()
      assert.deepEqual(
        events.map(({ data }) => data),
        Array.from({ length }, (_, at) => at),
      )
    }
    for await (const step of log.verify()) if (step.type === 'problem') assert.fail(step.message)
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#log.close()
  }
}
