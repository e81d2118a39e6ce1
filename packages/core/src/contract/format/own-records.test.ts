import { expect, test } from 'vitest'
import { checkEvents } from '../append/new-event.js'
import { originOf, withOriginOf } from './dead-letter-origin.js'

const origin = { topic: 'mails', id: '1', sequence: 1, consumer: 'mailer', attempts: 1 }
const stored = (metadata: object, tags: string[] = [], keepRecords = false) => ({
  attributes: checkEvents({ metadata, tags }, keepRecords).attributes![0]!,
})

test.each([
  ['deadLetter', 'copiedDeadLetter', origin, []],
  ['redacted', 'copiedRedacted', { at: 1 }, []],
  ['producerSeq', 'copiedProducerSeq', 7, ['stream-producer:anna']],
  ['streamSeq', 'copiedStreamSeq', 'z', ['stream-seq']],
  ['expiresWithStream', 'copiedExpiresWithStream', true, []],
])('an append stores the record %s as %s', (name, copy, value, tags) => {
  for (const metadata of [
    { [name]: value },
    { [name]: value, [copy]: 'an earlier copy' },
    { [name]: { toJSON: () => value } },
    { toJSON: () => ({ [name]: value }) },
  ]) {
    expect(stored(metadata, tags).attributes.metadata).toEqual({ [copy]: value })
  }
})

test.each([
  { deadLetter: { queue: 'x' }, redacted: ['name'], producerSeq: 1, streamSeq: 'a' },
  { deadLetter: null, redacted: null, nested: { deadLetter: origin } },
])('other values keep these names: %j', (metadata) => {
  expect(stored(metadata).attributes.metadata).toEqual(metadata)
})

test.each([
  { consumer: 'mail:eu' },
  { topic: '' },
  { consumerTopics: 'a:b' },
  { consumerTopics: { prefix: 'a' } },
  { id: '9'.repeat(20) },
  { sequence: 0.5 },
])('a stored origin with %j makes no dead letter', (wrong) => {
  expect(originOf(stored({ deadLetter: { ...origin, ...wrong } }, [], true))).toBeUndefined()
})

test('the origin that outlives a redaction has no text of the program', () => {
  const before = { ...origin, error: 'secret', before: 'secret' }
  const letter = stored({ deadLetter: { ...origin, error: 'secret', before } }, [], true)
  expect(JSON.parse(withOriginOf(letter, '{"mark":1}'))).toEqual({
    mark: 1,
    deadLetter: { ...origin, before: origin },
  })
})
