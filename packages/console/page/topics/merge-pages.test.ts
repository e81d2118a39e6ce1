import { expect, test } from 'vitest'
import type { EventPage } from '../server/answers.js'
import { mergePages } from './merge-pages.js'

function page(ids: number[], next?: string): EventPage {
  const events = ids.map((id) => ({
    id: String(id),
    topic: 'a',
    sequence: id,
    time: '2019-05-02T00:00:00.000Z',
  }))
  return { events, ...(next && { next }) }
}

test('complete pages merge in the order of time, with each event once', () => {
  const late = { id: '11', topic: 'a', sequence: 11, time: '2019-05-01T00:00:00.000Z' }
  expect(mergePages([page([2]), { events: [late] }], 'oldest').events[0]).toBe(late)
  expect(mergePages([page([2, 10]), page([3, 10])], 'oldest')).toEqual(page([2, 3, 10]))
})

test('the merged page ends where the first incomplete page ends', () => {
  const pages = [page([9, 2], 'before:2'), page([8, 5], 'before:5'), page([7, 4])]
  expect(mergePages(pages, 'newest')).toEqual(page([9, 8, 7, 5], 'before:5'))
})
