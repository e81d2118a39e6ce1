import type { BasicLogApi } from '@goethe/core'
import { expect, test } from 'vitest'
import { eventOfReceived } from './received-event.js'

test.each(['2019-05-03T00:00:00.000Z', '2018-01-01T00:00:00.000Z'])(
  'the copy of an event keeps its time %s',
  (time) => {
    const received = { topic: 'scans', id: '1556841600000000007', sequence: 3, time, payload: '7' }
    expect(eventOfReceived({} as BasicLogApi, received).toJSON()).toEqual(received)
  },
)
