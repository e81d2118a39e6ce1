/** A leader of release 0.13 takes the id of an event for its time. */
import type { Forwarder } from '@goethe/cluster/serving'
import { GoetheError } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { create, messages } from '@goethe/protocol'
import { expect, test } from 'vitest'
import type { ReopenableLogOptions } from '../store/reopenable-log.js'
import { ForwardingLog } from './forwarding-log.js'

const refusal = new GoetheError('GOETHE_FORMAT', 'Upgrade the leader first')
const clock = manualClock(new Date('2019-05-07'))

function follower(isLeaderEarlier: boolean): { log: ForwardingLog; sent: unknown[] } {
  const sent: unknown[] = []
  const send = async (request: unknown): Promise<unknown> => {
    sent.push(request)
    return create(messages.TrimTopicResponseSchema)
  }
  const forwarder = {
    whenLed: (attempt: (target: object) => unknown) => attempt({ leader: 'goethe-0' }),
    carry: (_target: unknown, _method: unknown, request: unknown) => send(request),
    to: () => (_method: unknown, request: unknown) => send(request),
  } as unknown as Forwarder
  const options = {
    current: () => ({ status: () => ({ lastId: clock.now() }) }),
  } as unknown as ReopenableLogOptions
  const refusalOfTimes = (): GoetheError | undefined => (isLeaderEarlier ? refusal : undefined)
  return { log: new ForwardingLog(options, forwarder, { clock, refusalOfTimes }), sent }
}

test('a follower refuses a time that such a leader would move by more than a minute', async () => {
  const { log, sent } = follower(true)
  const time = '2019-05-06T23:58:59Z'
  await expect(log.append('scans', 'late', { time })).rejects.toBe(refusal)
  await expect(log.appendAll([{ topic: 'scans', payloads: 'late', time }])).rejects.toBe(refusal)
  expect(sent).toEqual([])
  await log.append('scans', 'moments late', { time: '2019-05-06T23:59:01Z' })
  expect(sent).toHaveLength(1)
})

test.each([
  [true, { case: 'id', value: clock.now() }],
  [false, { case: 'time', value: '2019-05-07T00:00:00.000000000Z' }],
])('a trim by time goes as an id only to such a leader: %s', async (isLeaderEarlier, at) => {
  const { log, sent } = follower(isLeaderEarlier)
  await log.trim('scans', { before: '2019-05-07' })
  expect(sent).toMatchObject([{ before: { at } }])
})
