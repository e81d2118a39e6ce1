import { expect, test, vi } from 'vitest'
import type { Shell } from '../shell.js'
import { warnOfExpandedVariable } from './expanded-variables.js'

test.each([
  ['send "%GOETHE_EVENT_TAGS%"', 1],
  ['send %goethe_topic%', 1],
  ['send %GOETHE_EVENT_ID%', 0],
  ['node -p process.env.GOETHE_EVENT_TAGS', 0],
  ['send "$GOETHE_EVENT_TAGS"', 0],
])('the command %s gets %i warnings', (command, count) => {
  const line = vi.fn<(text: string) => void>()
  warnOfExpandedVariable({ notes: { line } } as unknown as Shell, command)
  expect(line).toHaveBeenCalledTimes(count)
})
