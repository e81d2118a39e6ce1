import type { BasicLogApi, WarningCode } from '@goethe/core'
import { nextTurn } from '@goethe/core/internal/support'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { expect, onTestFinished, vi } from 'vitest'
import {
  type Definitions,
  type Run,
  type Step,
  type WorkOptions,
  type Worker,
  type Workflows,
  type WorkflowsOptions,
  workflows,
} from '../src/index.js'
import type { OpenLog } from './logs.js'

export const minute = 60_000
export const day = 24 * 60 * minute

export interface Bench {
  readonly log: BasicLogApi
  readonly clock: ManualClock
  /** What the workers have reported. A test fails if it leaves anything here. */
  readonly errors: unknown[]
  /** Defines workflows that watch the topic 'payments'. */
  define(definitions: Definitions, options?: WorkflowsOptions): Workflows
  /** Defines workflows, and starts a worker that closes with the test. */
  deploy(
    definitions: Definitions,
    options?: WorkflowsOptions,
    work?: WorkOptions,
  ): Promise<Deployed>
  typesIn(topic: string): Promise<(string | undefined)[]>
}

export interface Deployed {
  readonly flows: Workflows
  readonly worker: Worker
  /** Lets the runs do what they can, moves the clock, and lets them go on. */
  pass(ms: number): Promise<void>
  stopAtOnce(): Promise<void>
}

export async function setUp(open: OpenLog): Promise<Bench> {
  const clock = manualClock()
  const log = await open(clock)
  const errors: unknown[] = []
  onTestFinished(() => expect(errors).toEqual([]))
  const define: Bench['define'] = (definitions, options) =>
    workflows(log, definitions, {
      watch: ['payments'],
      onError: (error) => errors.push(error),
      onFailure: () => undefined,
      ...options,
    })
  return {
    log,
    clock,
    errors,
    define,
    async deploy(definitions, options, work) {
      const flows = define(definitions, options)
      const worker = await flows.work(work)
      const stopAtOnce = async (): Promise<void> => {
        const closing = worker.close({ timeoutMs: 0 })
        // The timeout follows the log's clock.
        await nextTurn()
        clock.advance(0)
        await closing
      }
      onTestFinished(stopAtOnce)
      const pass = async (ms: number): Promise<void> => {
        await worker.idle()
        clock.advance(ms)
        await worker.idle()
      }
      return { flows, worker, pass, stopAtOnce }
    },
    typesIn: async (topic) => (await log.read(topic).toArray()).map(({ type }) => type),
  }
}

/** The work of a step that goes on until the test ends it. */
export class Gate<Value = string> {
  readonly entered: Promise<Step>
  readonly work: (step: Step) => Promise<Value>
  open!: (value: Value) => void
  calls = 0

  constructor() {
    let enter: (step: Step) => void
    this.entered = new Promise((resolve) => (enter = resolve))
    const opened = new Promise<Value>((resolve) => (this.open = resolve))
    this.work = (step) => {
      this.calls++
      enter(step)
      return opened
    }
  }
}

export function aborted({ signal }: Step): Promise<void> {
  return new Promise((resolve) =>
    signal.aborted ? resolve() : signal.addEventListener('abort', () => resolve()),
  )
}

export function paid(
  order: number,
  data?: unknown,
): { type: string; tags: string[]; data: unknown } {
  return { type: 'Paid', tags: [`order:${order}`], data }
}

export async function awaitPayment(run: Run, order: number): Promise<unknown> {
  return (await run.waitFor('paid', { types: ['Paid'], tags: [`order:${order}`] })).data
}

export function fail(message: string): never {
  throw new Error(message)
}

/** Collects the warnings with this code, until the test ends. */
export function warningsWith(code: WarningCode): string[] {
  const warnings: string[] = []
  const spy = vi.spyOn(console, 'warn').mockImplementation((text: string) => {
    if (text.endsWith(`[${code}]`)) warnings.push(text)
  })
  onTestFinished(() => spy.mockRestore())
  return warnings
}

export async function withFinally(
  work: Promise<unknown>,
  cleanUp: () => Promise<unknown>,
): Promise<void> {
  try {
    await work
  } finally {
    await cleanUp()
  }
}
