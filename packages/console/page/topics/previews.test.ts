import { expect, test } from 'vitest'
import { previewsOf } from './previews.js'

const upload = (name: string) => ({
  type: 'Uploaded',
  payload: JSON.stringify({ url: `https://example.com/${'folder/'.repeat(60)}${name}`, hd: true }),
})

test('long payloads of one type show the part that differs', () => {
  const others = [
    { type: 'Uploaded', payload: '' },
    { payload: 'a note' },
    { payloadBase64: 'AP8=' },
  ]
  expect(previewsOf([upload('a.mp4'), upload('b.mp4'), ...others])).toEqual([
    '{"url":"ht…a.mp4","hd":true}',
    '{"url":"ht…b.mp4","hd":true}',
    '',
    'a note',
    '00 ff',
  ])
})

test('equal payloads show their beginning', () => {
  const event = upload('a.mp4')
  expect(previewsOf([event, event])[1]).toBe(event.payload.slice(0, 300))
})

test('short payloads stay whole', () => {
  const payloads = [1, 2].map((order) => JSON.stringify({ to: 'lotte@example.com', order }))
  expect(previewsOf(payloads.map((payload) => ({ payload })))).toEqual(payloads)
})
