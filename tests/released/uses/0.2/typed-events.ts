import { connect } from '@goethe/client/web'
import { EventLog, type EventLogApi, GoetheError } from '@goethe/core'
import { SegmentLevel, isDamage, logDatabase, openLog } from '@goethe/store'

type Order = { type: 'Placed'; data: { total: number } } | { type: 'Cancelled'; data: null }

export async function decide(
  log: Omit<EventLogApi, 'verify' | 'exportTo' | 'importFrom'>,
): Promise<number> {
  const match = { types: ['Placed'], tags: ['order:1'] }
  let total = 0
  for await (const event of log.read<Order>({ prefix: 'orders' }, { match })) {
    if (event.type === 'Placed') total += event.data.total
  }
  const placed = { type: 'Placed', data: { total }, tags: ['order:1'], metadata: { by: 'me' } }
  await log.append('orders', placed, { unless: { match, after: 1n } })
  await log.cursor('*', 'report').seek('start')
  await log.consumer('*', 'mail', { match, deadLetter: 'dead' }).run(({ tags }) => tags.length)
  await log.replayDeadLetters('dead')
  return (await log.redact('*', { match, reason: 'asked' })).count
}

function keepFormat(change: 'attributes' | 'merges'): GoetheError | undefined {
  return change === 'merges' ? new GoetheError('GOETHE_FORMAT', 'not yet') : undefined
}

export async function open(directory: string): Promise<boolean> {
  await decide(connect('http://127.0.0.1:1338'))
  await decide(await openLog(directory, { create: false, cacheBytesMax: 0, keepFormat }))
  const level: SegmentLevel<Uint8Array, Uint8Array> = logDatabase(directory, { prefix: '!log!' })
  await level.sync()
  await level.compactRange(new Uint8Array(), new Uint8Array([255]), { erases: false })
  await EventLog.open(
    new SegmentLevel(directory, { largeBytes: 1, segmentBytes: 1, writtenOnce: [] }),
  )
  return isDamage(new GoetheError('GOETHE_CORRUPT', 'damaged'))
}
