import type { BasicLogApi } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect } from 'vitest'
import { buildReleasedWorkflows } from '../../../scripts/programs/released-engine.ts'
import { type Run, type Workflows, workflows } from '../src/index.js'
import type { OpenLog } from './logs.js'
import { awaitPayment, fail, minute, withFinally } from './set-up.js'

export type Release = 'old' | 'new'

/** An application whose two releases have the same workflows. */
export class Shop {
  readonly clock = manualClock()
  readonly steps: { name: string; key: string; by: Release }[] = []
  isBroken = false
  /** The releases whose code has renamed the first step of an order. */
  readonly renaming = new Set<Release>()
  log!: BasicLogApi
  old!: Workflows
  new!: Workflows
  readonly #errors: unknown[] = []

  static async open(
    open: OpenLog,
    commit: string,
    { strict }: { strict?: true } = {},
  ): Promise<Shop> {
    const shop = new Shop()
    const released: { workflows: typeof workflows } = await import(
      await buildReleasedWorkflows(commit)
    )
    const options = {
      ...(strict && { strict }),
      watch: ['payments'],
      // Release 0.14 says "held".
      onError: (error: unknown) =>
        / is (suspended|held)\./.test(String(error)) || shop.#errors.push(error),
    }
    shop.log = await open(shop.clock)
    shop.old = released.workflows(shop.log, shop.#definitions('old'), options)
    shop.new = workflows(shop.log, shop.#definitions('new'), { ...options, onFailure() {} })
    return shop
  }

  get work(): string[] {
    return this.steps.map(({ name, by }) => `${name} by ${by}`)
  }

  /** Lets a worker of each release in turn do what it can, including what the one before has left to others. */
  async turns(...releases: Release[]): Promise<void> {
    for (const release of releases) {
      this.clock.advance(minute)
      await using worker = await this[release].work()
      await worker.idle()
    }
    expect(this.#errors).toEqual([])
  }

  #definitions(by: Release) {
    const step = (run: Run, name: string, value?: unknown): Promise<unknown> =>
      run.step(
        name,
        ({ key }) => {
          this.steps.push({ name, key, by })
          return name === 'ship' && this.isBroken ? fail('No van') : value
        },
        { maxAttempts: 1 },
      )
    const { renaming } = this
    return {
      parcel: (run: Run, value: unknown) => step(run, 'ship', value),
      async order(run: Run, input: unknown) {
        const value = await step(run, renaming.has(by) ? 'hold' : 'reserve', input)
        try {
          await awaitPayment(run, 1)
        } catch (error) {
          await step(run, 'release')
          throw error
        }
        return run.child('parcel', 'parcel', value)
      },
      async batch(run: Run) {
        try {
          await step(run, 'ship')
        } catch (error) {
          await step(run, 'refund')
          throw error
        }
      },
      trip: (run: Run) => run.child('hotel', 'booking'),
      booking: (run: Run) =>
        withFinally(awaitPayment(run, 1), () =>
          run.step(
            'refund',
            ({ key }) => this.steps.push({ name: 'refund', key, by }) > 1 || fail('busy'),
            { shielded: true },
          ),
        ),
    }
  }
}
