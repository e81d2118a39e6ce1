/** What happens to the dead letters of a consumer when a new release changes its topics or its query. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { assert, assertEqual, assertRejects } from './assert.js'
import type { Suite } from './suite.js'
import { appendTexts, assertSound, eventsOf, iterate, nextOf, takeFrom, texts } from './support.js'
import {
  acknowledge,
  anew,
  both,
  dead,
  giveUp,
  inherits,
  namesOf,
  start,
  work,
} from './mailer-releases.js'

export function changedLetterTests(suite: Suite): void {
  suite.group('the dead letters of a changed consumer', () => {
    unwantedLetterTests(suite)
    begunJobTests(suite)
    movedLetterTests(suite)
    settledLetterTests(suite)
  })
}

function begunJobTests({ test }: Suite): void {
  const mails = { match: { types: ['Mail'] } }
  /** Leaves a fax that awaits its retry, one that is postponed, one that is finished, and a new one. */
  const beginFaxes = async (log: EventLogApi, topics: ReadTopics): Promise<void> => {
    await log.append('mails', { type: 'Note', payload: 'never wanted' })
    for (const payload of ['failed', 'finished', 'postponed'])
      await log.append('mails', { type: 'Fax', payload })
    const worker = log.consumer(topics, 'mailer', { match: { types: ['Fax'] } })
    const [failed, finished, postponed] = await takeFrom(iterate(worker), 3)
    await failed!.nack({ delayMs: 3_600_000 })
    await finished!.ack()
    await postponed!.postpone({ delayMs: 3_600_000 })
    await worker.close()
    await log.append('mails', { type: 'Fax', payload: 'new' })
  }

  const changes: [ReadTopics, ReadTopics][] = [
    ['mails', both],
    [both, 'mails'],
    [both, [...both, 'calls']],
  ]
  for (const [before, after] of changes) {
    const change = `${JSON.stringify(before)} to ${JSON.stringify(after)}`
    test(`include the begun jobs that a new match leaves out: ${change}`, async ({ log }) => {
      await beginFaxes(log, before)
      const heir = start(log, after, mails)
      // A worker may be idle before it has read the jobs that it does not want.
      await takeFrom(iterate(log.read('mails/dead-letters', { follow: true })), 2)
      assertEqual((await heir.stop()).handled, [])
      assertEqual(texts(await eventsOf(log, 'mails/dead-letters')), ['failed', 'postponed'])
      await log.append('mails', { type: 'Mail', payload: 'mail' })
      assertEqual((await work(log, after, mails)).handled, ['mail'])
      await log.replayDeadLetters('mails/dead-letters')
      assertEqual((await work(log, after)).handled, ['failed', 'postponed'])
    })
  }

  test('include no such job if attempts are endless, and it keeps its turn', async ({ log }) => {
    await beginFaxes(log, 'mails')
    await log.append('mails', { type: 'Mail', payload: 'mail' })
    const ordered = { orderBy: 'topic' }
    const last = [...both, 'calls']
    for (const topics of [both, last])
      assertEqual((await work(log, topics, { ...mails, ...ordered })).handled, [])
    const { handled } = await work(log, last, ordered)
    assertEqual(
      handled.filter((text) => text !== 'new'),
      ['failed', 'postponed', 'mail'],
    )
    assertEqual(await log.topics(), ['mails'])
  })
}

function unwantedLetterTests({ test }: Suite): void {
  const mails = { match: { types: ['Mail'] }, orderBy: 'topic' }
  const giveUpFax = async (log: EventLogApi): Promise<void> => {
    await log.append('messages', { type: 'Fax', payload: 'fax' })
    await giveUp(log, 'messages', { match: { types: ['Fax'] } })
  }

  test('stay while the running workers do not want them', async ({ log }) => {
    await giveUpFax(log)
    await log.append('messages', { type: 'Mail', payload: 'mail' })
    await (await nextOf(iterate(log.consumer('messages', 'mailer', { ...mails, ...dead })))).ack()
    await assertStay(log, 1, 'has a query that matches')
    assertEqual(await failedOf(log), [['messages', 1]])
  })

  for (const [how, options] of [
    ['with', dead],
    ['without', {}],
  ] as const) {
    test(`return to their topic if the next worker, ${how} deadLetter, does not want them`, async ({
      log,
    }) => {
      await giveUpFax(log)
      assertEqual(await log.replayDeadLetters('unsent'), { count: 1, unknown: 0 })
      await log.append('messages', { type: 'Mail', payload: 'mail' })
      assertEqual((await work(log, 'messages', { ...mails, ...options })).handled, ['mail'])
      const letters = await eventsOf(log, 'unsent')
      const { error } = letters[1]!.metadata!['deadLetter'] as { error: string }
      assertEqual(texts(letters), ['fax', 'fax'])
      assert(error.includes('has a query that matches'), 'The dead letter must give the reason')
      assertEqual(await failedOf(log), [['messages', 1]])
      await log.replayDeadLetters('unsent')
      assertEqual((await work(log, 'messages')).handled, ['fax'])
    })
  }

  test('stay while their consumer has no cursor', async ({ log }) => {
    await appendTexts(log, 'mails', 'a', 'b', 'c')
    await giveUp(log, 'mails')
    await log.cursor('mails', 'mailer').delete()
    const [first] = await eventsOf(log, 'unsent')
    assertEqual(await log.settleDeadLetter('unsent', first!.id, 'discard'), true)
    await assertStay(log, 2, "no consumer 'mailer'")
    assertEqual(await namesOf(log), ['unsent'])
    await work(log, 'mails', { from: 'end' })
    assertEqual(await log.replayDeadLetters('unsent'), { count: 2, unknown: 0 })
    assertEqual((await work(log, 'mails')).handled, ['b', 'c'])
  })
}

function movedLetterTests({ test }: Suite): void {
  test('go to the cursor with the same name that reads their topic', async ({ log }) => {
    await appendTexts(log, 'mails', 'mail')
    await appendTexts(log, 'texts', 'text')
    await giveUp(log, ['mails', 'texts'])
    await log.cursor(['mails', 'texts'], 'mailer').delete()
    await work(log, ['mails', 'pushes'], { from: 'end' })
    assertEqual(await failedOf(log), [['*::mails:pushes', 1]])
    const { count, refused } = await log.replayDeadLetters('unsent')
    assertEqual([count, refused?.count], [1, 1])
    assertEqual((await work(log, ['mails', 'pushes'])).handled, ['mail'])
  })

  test('stay while only workers with other topics run, until their cursor is deleted', async ({
    log,
  }) => {
    await appendTexts(log, 'mails', 'failed')
    await giveUp(log, 'mails')
    await work(log, both, { ...anew, from: 'end' })
    await appendTexts(log, 'texts', 'text')
    const later = start(log, both)
    await later.consumer.idle()
    await assertStay(log, 1, 'delete the cursor')
    await log.cursor('mails', 'mailer').delete()
    assertEqual(await log.replayDeadLetters('unsent'), { count: 1, unknown: 0 })
    assertEqual((await later.stop()).handled, ['text', 'failed'])
  })

  test('stay apart while two cursors have the same name', async ({ log }) => {
    await appendTexts(log, 'mails', 'a')
    await giveUp(log, 'mails')
    await giveUp(log, '*', anew)
    await appendTexts(log, 'mails', 'b')
    await giveUp(log, 'mails')
    await log.settleDeadLetter('unsent', (await eventsOf(log, 'unsent'))[1]!.id, 'discard')
    await log.replayDeadLetters('unsent')
    assertEqual((await work(log, 'mails')).handled, ['a', 'b'])
    assertEqual((await work(log, '*')).handled, ['b'])
  })

  test('move with inheritProgress, whether they went back or not', async ({ log }) => {
    await appendTexts(log, 'texts', 'text')
    await appendTexts(log, 'mails', 'replayed', 'failed')
    await giveUp(log, ['mails', 'texts'])
    await log.replayDeadLetters('unsent', { limit: 2 })
    const topics = ['mails', 'pushes']
    assertEqual((await work(log, topics, inherits)).handled, ['replayed'])
    assertEqual(await failedOf(log), [['*::mails:pushes', 1]])
    await log.replayDeadLetters('unsent')
    assertEqual((await work(log, topics)).handled, ['failed'])
    assertEqual((await work(log, ['mails', 'texts'])).handled, ['text'])
    await assertSound(log)
  })

  test('count as failed again if their cursor is deleted before they are handled', async ({
    log,
  }) => {
    await appendTexts(log, 'mails', 'handled', 'open', 'discarded', 'last')
    await giveUp(log, 'mails')
    await log.settleDeadLetter('unsent', (await eventsOf(log, 'unsent'))[2]!.id, 'discard')
    await log.replayDeadLetters('unsent')
    await acknowledge(log, 'mails', 3, ['handled'])
    await log.cursor('mails', 'mailer').delete()
    assertEqual((await work(log, 'mails', { from: 'end' })).handled, [])
    assertEqual(await failedOf(log), [['mails', 2]])
    await assertSound(log)
    await log.replayDeadLetters('unsent')
    assertEqual((await work(log, 'mails')).handled, ['open', 'last'])
  })
}

function settledLetterTests({ test }: Suite): void {
  test('stay settled if their consumer is deleted with its topic', async ({ log }) => {
    await appendTexts(log, 'mails', 'open')
    await giveUp(log, 'mails')
    assertEqual((await log.replayDeadLetters('unsent')).count, 1)
    await log.deleteTopic('mails')
    await appendTexts(log, 'mails', 'new')
    assertEqual((await work(log, 'mails')).handled, ['new'])
    assertEqual((await log.replayDeadLetters('unsent')).count, 0)
    await assertSound(log)
  })

  test('stay settled after the cursor dead-letter-replay is deleted', async ({ log }) => {
    await appendTexts(log, 'mails', 'waiting', 'failed', 'discarded')
    await giveUp(log, 'mails')
    const [waiting, , discarded] = await eventsOf(log, 'unsent')
    await log.settleDeadLetter('unsent', waiting!.id, 'retry')
    await log.settleDeadLetter('unsent', discarded!.id, 'discard')
    assertEqual((await log.trim('unsent', { before: 2 })).heldBy, 'mailer')
    await log.cursor('unsent', 'dead-letter-replay').delete()
    assertEqual(await namesOf(log), ['mails'])
    assertEqual((await log.trim('unsent', { before: 2 })).count, 1)
    await assertSound(log)
    assertEqual(await log.replayDeadLetters('unsent'), { count: 1, unknown: 0 })
    assertEqual((await log.trim('unsent', { before: 3 })).heldBy, 'mailer')
    assertEqual((await work(log, 'mails')).handled, ['failed'])
  })

  test('stay settled after the cursor dead-letter-replay is moved', async ({ log }) => {
    await appendTexts(log, 'mails', 'passed', 'failed', 'discarded')
    await giveUp(log, 'mails')
    await log.settleDeadLetter('unsent', (await eventsOf(log, 'unsent'))[2]!.id, 'discard')
    const notes = log.cursor('unsent', 'dead-letter-replay')
    await notes.seek(2)
    await assertRejects('GOETHE_CONFLICT', notes.seek('start'))
    await log.replayDeadLetters('unsent')
    assertEqual((await work(log, 'mails')).handled, ['failed'])
  })

  test('stay settled after a seek of dead-letter-replay to a letter that it has passed', async ({
    log,
  }) => {
    await appendTexts(log, 'mails', 'a', 'b', 'c', 'd', 'e')
    await giveUp(log, 'mails')
    for (const { id, sequence } of await eventsOf(log, 'unsent'))
      if (sequence !== 4) await log.settleDeadLetter('unsent', id, 'discard')
    const notes = log.cursor('unsent', 'dead-letter-replay')
    for (const position of [2, new Date(0)]) await notes.seek(position)
    assertEqual((await notes.position())?.sequence, 3)
    await log.replayDeadLetters('unsent')
    assertEqual((await work(log, 'mails')).handled, ['d'])
  })
}

/** Neither a replay nor a retry of the last dead letter gives any back. */
async function assertStay(log: EventLogApi, staying: number, reason: string): Promise<void> {
  const { count, refused } = await log.replayDeadLetters('unsent')
  assertEqual([count, refused?.count, refused?.reason.includes(reason)], [0, staying, true])
  const { id } = (await eventsOf(log, 'unsent')).at(-1)!
  await assertRejects('GOETHE_CONFLICT', log.settleDeadLetter('unsent', id, 'retry'))
}

async function failedOf(log: EventLogApi): Promise<unknown[]> {
  return (await log.cursors()).flatMap(({ topic, failed }) => (failed ? [[topic, failed]] : []))
}
