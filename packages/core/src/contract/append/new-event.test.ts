import { expect, it } from 'vitest'
import { checkEvents } from './new-event.js'

it('encodes each text of a large append whole', () => {
  const texts = Array.from({ length: 400 }, (_, at) => ['a', '€', '🎭'][at % 3]!.repeat(at * 4))
  const { payloads } = checkEvents(texts)
  expect(payloads.map((payload) => new TextDecoder().decode(payload))).toEqual(texts)
})
