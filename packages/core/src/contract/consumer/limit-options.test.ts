import { expect, it } from 'vitest'
import type { ConsumerOptions } from '../api/consumer-api.js'
import { checkConsumerLimit, checkLimitEach } from './limit-options.js'

it.each([
  [{ priority: 1 }, "'priority' needs a 'limit'"],
  [{ limit: 4 }, "'limit' must be an object"],
  [{ limit: { name: 'a' } }, "must have 'concurrency'"],
  [{ limit: { name: 'a', concurrency: 1, count: 5 } }, "both 'count' and 'perMs'"],
  [{ limit: { name: 'a', concurrency: 0 } }, "'limit.concurrency' must be"],
  [{ limit: { name: 'a', max: 5 } }, "Unknown option 'max'"],
  [{ limit: { name: 'a:b', concurrency: 1 } }, "'limit.name' must follow"],
  [{ limit: { name: 'a', concurrency: 1 }, priority: 0.5 }, "'priority' must be"],
])('refuses %j', (options, message) => {
  expect(() => checkConsumerLimit(options as ConsumerOptions)).toThrow(message)
})

it.each([
  [{ limitEach: 'tenant' }, "'limitEach' must be an object"],
  [{ limitEach: { concurrency: 1 } }, "'limitEach.by' must be a string"],
  [{ limitEach: { by: 'tenant:', concurrency: 1 } }, 'names no tag'],
  [{ limitEach: { by: 'tenant' } }, "'limitEach' must have 'concurrency'"],
  [{ limitEach: { by: 'tenant', perMs: 5 } }, "both 'count' and 'perMs'"],
  [{ limitEach: { by: 'tenant', concurrency: 0 } }, "'limitEach.concurrency' must be"],
  [{ limitEach: { by: 'tenant', name: 'a' } }, "Unknown option 'name'"],
])('refuses %j', (options, message) => {
  expect(() => checkLimitEach(options as ConsumerOptions)).toThrow(message)
})
