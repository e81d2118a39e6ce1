// The log gives some warnings only once, so an HTTP worker must get them before it has a reason to stop.
import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { onEachStore } from '../../tests-support/each-store.js'
import type { TestServer } from '../../tests-support/test-server.js'

const take = '/v1/consumers/mailer/take?prefix=mail&type=Mail'
const narrower = [expect.stringContaining('GOETHE_NARROWER_MATCH')]

onEachStore((store) => {
  /** The clock of this server stands still, so no take ends because it has waited long enough. */
  async function serverWithMailer(): Promise<TestServer> {
    const served = await store.startTestServer({ clock: manualClock() })
    await served.server.log.cursor('mails', 'mailer').seek('start')
    return served
  }

  test('a client hears a warning although no event comes', async () => {
    await using served = await serverWithMailer()
    const { json } = await served.send('POST', `${take}&instance=one&number=1&waitMs=20000`)
    expect(json).toEqual({ deliveries: [], warnings: narrower })
  })

  test('a plain worker gets the warning with its events, because it may stop at an empty answer', async () => {
    await using served = await serverWithMailer()
    await served.server.log.append('mails', { type: 'Mail' })
    const { json } = await served.send('POST', `${take}&waitMs=20000`)
    expect(json).toMatchObject({ deliveries: [{ attempt: 1 }], warnings: narrower })
  })

  test('the server logs a warning that goes to a caller who waits for an idle consumer', async () => {
    await using served = await serverWithMailer()
    const idle = `${take.replace('take', 'idle')}&from=end`
    while ((await served.send('POST', idle)).json['idle'] === false);
    const logged = served.lines.filter((line) => line['consumer'] === 'mailer')
    expect(logged.map((line) => line['msg'])).toEqual(narrower)
  })
})
