import { expect, test } from 'vitest'
import { isByEnding } from './event-command.js'
import type { Shell } from '../shell.js'

test.each([
  ['SIGTERM', true, true],
  ['SIGTERM', false, false],
  ['SIGSEGV', true, false],
  ['SIGPIPE', true, true],
  ['SIGPIPE', false, false],
])(
  '%s of a command, if the worker ends afterwards (%s), is an interruption: %s',
  async (signal, ends, is) => {
    const stop = new AbortController()
    const shell = {
      signal: stop.signal,
      output: { deliver: async () => !ends },
    } as unknown as Shell
    const answer = isByEnding({ message: '', signal }, shell)
    if (ends) stop.abort()
    expect(await answer).toBe(is)
  },
)
