import { expect, test } from 'vitest'
import { checkNoAge } from './trim-options.js'

test('a sequence counts as an age only if the topic has not come that far', () => {
  const check = (lastSequence: number) => () =>
    checkNoAge({ type: 'sequence', sequence: 86_400_000 }, { topic: 'a', lastSequence })
  expect(check(86_399_998)).toThrow("pass '-1d'")
  for (const last of [86_399_999, 86_400_000, 90_000_000]) expect(check(last)).not.toThrow()
})
