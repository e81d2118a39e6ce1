import { expect, test } from 'vitest'
import { runGoethe } from '../../tests-support/run-goethe.js'
import { refuseExpandedVariable } from './expanded-variables.js'

test.each([
  'send "%GOETHE_EVENT_TAGS%"',
  'send %goethe_topic%',
  'send %GOETHE_EVENT_TYPE:~0,20%',
  'send %GOETHE_EVENT_METADATA:a=b%',
])('the command %s is refused before the log opens', async (command) => {
  const args = ['consume', 'orders', '-c', 'mailer', '--data', 'missing', '--exec', command]
  const { code, stderr } = await runGoethe(args)
  expect([code, stderr]).toEqual([2, expect.stringContaining('could inject commands')])
})

test.each([
  'send %GOETHE_EVENT_ID%',
  'node -p process.env.GOETHE_EVENT_TAGS',
  'send "$GOETHE_EVENT_TAGS"',
  'send "${GOETHE_TOPIC%-*}"',
])('the command %s may run', (command) => {
  expect(() => refuseExpandedVariable(command)).not.toThrow()
})
