import { expect, test } from 'vitest'
import { retentionText } from './retention-text.js'

test.for([
  [null, 'keeps everything'],
  [{ ageMs: 86_400_000, count: 5 }, 'keeps events of the last 1 day and among the newest 5'],
  // The marks of a dead-letter topic.
  [{ count: Number.MAX_SAFE_INTEGER }, 'keeps everything'],
  [{ ageMs: 86_400_000, count: Number.MAX_SAFE_INTEGER - 1 }, 'keeps events of the last 1 day'],
] as const)('%j reads as "%s"', ([retention, text]) => {
  expect(retentionText(retention)).toBe(text)
})

test('dead letters keep everything only if their retention is lifted', () => {
  const [topic, lifted] = ['jobs/dead-letters', { count: Number.MAX_SAFE_INTEGER }]
  expect(retentionText(null, topic)).toBe('keeps dead letters at least as long as their originals')
  expect(retentionText(lifted, topic)).toBe('keeps everything')
})
