/** A program's consumer may have the name of a cursor of workflows or of a projection. Neither continues from the other. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { isGoetheError } from '../src/contract/errors.js'
import { assertEqual } from './assert.js'
import type { Suite } from './suite.js'

export function managedCursorTests(suite: Suite): void {
  suite.group('a consumer with the name of a managed cursor', () => cases(suite))
}

const anew = { inheritProgress: false }

function cases({ test }: Suite): void {
  const cursors = [
    ['flows', 'keeper'],
    ['flows', 'executor'],
    ['paid', 'flows-router'],
    ['paid', 'projection-a%3Ab'],
  ] as const
  for (const [topic, name] of cursors) {
    test(`leaves ${name} alone`, async ({ log }) => {
      await addJournal(log)
      const { lastId } = await log.append('paid', 'two')
      await log.cursor('paid', 'flows-router', { hold: true }).seek({ after: lastId })
      await log.cursor('paid', 'projection-a%3Ab', { hold: 'bounded' }).seek({ after: lastId })
      await log.reportProjection('paid', 'a:b', { version: 1, state: 'ok' })
      const warnings: string[] = []
      const onWarning = (text: string): void => void warnings.push(text)
      const options = { hold: true, onWarning, ...(name === 'flows-router' && anew) }
      assertEqual(await drain(log, ['flows', 'paid'], name, options), ['', 'one', 'two'])
      assertEqual((await log.cursor(topic, name).position()) !== undefined, true)
      assertEqual(warnings, [])
    })
  }

  test('passes nothing on to the first executor of a journal', async ({ log }) => {
    await log.append('flows', [{ type: 'Created' }, 'one'])
    await drain(log, ['flows', 'paid'], 'executor')
    await log.cursor('flows', 'keeper', { hold: true }).seek('start')
    assertEqual(await drain(log, 'flows', 'executor'), ['', 'one'])
  })

  test('cannot move or release the keeper of a journal', async ({ log }) => {
    await addJournal(log)
    for (const options of [{}, { hold: false, onWarning: () => undefined }]) {
      const error = await drain(log, 'flows', 'keeper', options).catch((thrown: unknown) => thrown)
      assertEqual(isGoetheError(error, 'GOETHE_CONFLICT'), true)
    }
    assertEqual((await log.trim('flows', { before: 'end' })).heldBy, 'keeper')
  })

  test('cannot release the keeper after a sweep has removed the first events', async ({ log }) => {
    await log.append('flows', { type: 'Swept', tags: ['journal:swept'], data: { keepMs: 0 } })
    await log.cursor('flows', 'keeper', { hold: true }).seek('start')
    const error = await log.setHold('flows', 'keeper', false).catch((thrown: unknown) => thrown)
    assertEqual(isGoetheError(error, 'GOETHE_CONFLICT'), true)
  })

  test('continues beside its own keeper, which it may release', async ({ log }) => {
    await log.append('a', { type: 'Created', payload: 'old' })
    await log.cursor('a', 'keeper', { hold: true }).seek('start')
    await log.append('b', 'new')
    for (const name of ['executor', 'sweeper']) {
      await drain(log, 'a', name)
      assertEqual(await drain(log, ['a', 'b'], name), ['new'])
    }
    assertEqual(await log.setHold('a', 'keeper', false), true)
  })

  test('must say whether a cursor that may be a router is its own', async ({ log }) => {
    await addJournal(log)
    await log.append('a', 'old')
    await drain(log, 'a', 'flows-router', { hold: true })
    await log.append('b', 'new')
    const error = await drain(log, ['a', 'b'], 'flows-router').catch((thrown: unknown) => thrown)
    assertEqual(
      isGoetheError(error, 'GOETHE_CONFLICT') && error.message.includes('inheritProgress: true'),
      true,
    )
    assertEqual(await drain(log, ['a', 'b'], 'flows-router', { inheritProgress: true }), ['new'])
  })

  for (const name of ['keeper', 'executor', 'flows-router', 'projection-own']) {
    test(`continues from its own cursor ${name}`, async ({ log }) => {
      await addJournal(log)
      await log.append('a', 'old')
      await drain(log, 'a', name, name === 'keeper' ? { hold: true } : {})
      await log.append('b', 'new')
      assertEqual(await drain(log, ['a', 'b'], name), ['new'])
    })
  }
}

/** Creates the cursors of a journal, as its first worker does. */
async function addJournal(log: EventLogApi): Promise<void> {
  await log.append('flows', [{ type: 'Created' }, 'one'])
  await log.cursor('flows', 'keeper', { hold: true }).seek('start')
  await drain(log, 'flows', 'executor', { hold: false })
}

async function drain(
  log: EventLogApi,
  topics: ReadTopics,
  name: string,
  options?: ConsumerOptions,
): Promise<string[]> {
  const texts: string[] = []
  const consumer = log.consumer(topics, name, options)
  const running = consumer.run((event) => void texts.push(event.text()))
  try {
    await Promise.race([running, consumer.idle()])
  } finally {
    await consumer.close()
  }
  await running
  return texts.sort()
}
