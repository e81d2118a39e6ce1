import { expectTypeOf, test } from 'vitest'
import type { EventLogApi } from './api.js'

test('a wrapper can call each member of the API by its name', () => {
  expectTypeOf<EventLogApi>().toExtend<Record<keyof EventLogApi, (...all: never[]) => unknown>>()
})
