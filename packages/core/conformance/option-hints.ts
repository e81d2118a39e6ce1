/** Options that a program passes to the wrong call. */
import { assert } from './assert.js'
import type { Suite } from './suite.js'

export function optionHintTests({ test }: Suite): void {
  test('the refusal of a misplaced option names the call that takes it', async ({ log }) => {
    const mistakes = {
      'schedule(': async () => log.append('a', 'job', { delayMs: 1000 } as object),
      'run(': async () => log.consumer('a', 'worker', { concurrency: 5 } as object),
    }
    for (const [call, mistake] of Object.entries(mistakes)) {
      const message = await mistake().then(() => 'The log has accepted the option', String)
      assert(message.includes(call), message)
    }
  })
}
