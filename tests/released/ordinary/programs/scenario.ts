/** Makes a program of the story of one strict run. */
import type { BasicLogApi } from '@goethe/core'
import type { Definitions, Run, Step, Worker, Workflow } from '@goethe/workflows'
import type { Context, Program } from '../program.js'
import { hourMs } from './support.js'

interface Scenario {
  readonly log: BasicLogApi
  /** Starts the run, and resolves when it waits or has ended. */
  start(job: Workflow, children?: Definitions): Promise<void>
  /** Replaces the worker by one with other code. */
  release(job: Workflow): Promise<unknown>
  /** Lets four hours pass. */
  pass(): Promise<void>
  cancel(): Promise<unknown>
  retry(): Promise<unknown>
  /** Returns the work of a step that has this effect outside the log. */
  effect(name: string): () => void
  /** The same, but the first attempt fails. */
  secondTry(name: string): (step: Step) => void
}

type Story = (scenario: Scenario) => Promise<void>

export const shielded = { shielded: true }
export const once = { maxAttempts: 1 }

/** The program gives how the run has ended, its effects, and the types of its events in `out` if it has any. */
export function scenario(story: Story): Pick<Program, 'run' | 'ways'> {
  return { run: (context) => play(story, context), ways: ['memory'] }
}

export function decline(): void {
  throw new Error('Declined')
}

/** Waits for an event that never comes. */
export function wait(run: Run, name: string): Promise<unknown> {
  return run.waitFor(name, { tags: [`for:${name}`] })
}

/** Returns a function for `catch`, which runs a shielded step and throws the error again. */
export function cleanUp(
  run: Run,
  name: string,
  work: (step: Step) => void,
): (error: unknown) => Promise<never> {
  return async (error) => {
    await run.step(name, work, shielded)
    throw error
  }
}

async function play(story: Story, { goethe, log, clock }: Context): Promise<unknown> {
  const id = 'job-17'
  const runs = goethe.workflowRuns(log)
  const effects: string[] = []
  let worker: Worker | undefined
  let wasHeld = false
  function onError(error: unknown): void {
    // Release 0.14 says "held".
    if (/ is (suspended|held)\./.test(String(error))) wasHeld = true
    else console.error(error)
  }
  async function release(job: Workflow, children?: Definitions) {
    await worker?.close()
    const options = { strict: true, watch: ['signals'], onError, onFailure: () => undefined }
    const flows = goethe.workflows(log, { job, ...children }, options)
    worker = await flows.work()
    return flows
  }
  async function pass(): Promise<void> {
    await worker!.idle()
    for (let hour = 0; hour < 4; hour++) {
      clock.advance(hourMs)
      await worker!.idle()
    }
  }
  try {
    await story({
      log,
      release,
      pass,
      async start(job, children) {
        await (await release(job, children)).start('job', id)
        await worker!.idle()
      },
      cancel: () => runs.cancel(id),
      retry: () => runs.retry(id),
      effect: (name) => () => void effects.push(name),
      secondTry: (name) => (step) => (step.attempt === 1 ? decline() : void effects.push(name)),
    })
    await pass()
  } finally {
    await worker?.close()
  }
  const { state, error } = await runs.describe(id)
  const events = (await log.read('out').toArray()).map(({ type }) => type)
  return {
    end: error?.name === 'Stopped' ? 'stopped' : state,
    effects,
    ...(wasHeld ? { wasHeld } : {}),
    ...(events.length > 0 && { events }),
  }
}
