import type { ChildProcess } from 'node:child_process'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { afterAll, beforeAll, expect } from 'vitest'

/** Fails a file of tests if Goethe prints a warning there, or in a child process whose stderr is a pipe. */
export function failOnWarnings(): void {
  let printed = ''
  const note = (text: unknown): void => void (printed += `${String(text)}\n`)
  const watch = (message: unknown): void => {
    const child = (message as { process: ChildProcess }).process
    child.once('spawn', () => {
      // Errors that the test does not read stay visible.
      if (child.stderr?.listenerCount('data') === 0) child.stderr.pipe(process.stderr)
      child.stderr?.on('data', note)
    })
  }

  beforeAll(() => {
    const { warn } = console
    console.warn = note
    subscribe('child_process', watch)
    return () => {
      unsubscribe('child_process', watch)
      console.warn = warn
    }
  })

  afterAll(() =>
    expect(printed.split('\n').filter((line) => /\[GOETHE_\w+\]/.test(line))).toEqual([]),
  )
}
