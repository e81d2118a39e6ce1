// Runs in the browser: tests that a page has collected. suite-page.ts is the other side.
import type { DeclaredTest } from '../../packages/core/conformance'

/** Calls a function that the test file has given to `SuitePage.open`. */
export async function callNode<Result>(name: string, argument: string): Promise<Result> {
  const response = await fetch(`/${name}`, { method: 'POST', body: argument })
  if (!response.ok) throw new Error(await response.text())
  return (await response.json()) as Result
}

/** Asks for the title of a test, runs it, and reports its problem with the next question. */
export async function runOnRequest(all: readonly DeclaredTest[]): Promise<never> {
  const tests = new Map(all.map(({ title, run }) => [title, run]))
  let problem = ''
  for (;;) {
    const title = await callNode<string>('nextTest', problem)
    try {
      await tests.get(title)!()
      problem = ''
    } catch (error) {
      problem = `${title} failed: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`
    }
  }
}
