// Runs before each test file. On a busy machine, Node.js can leave a request to its thread pool
// unfinished until the next request arrives. A test that waits for that request alone would time out,
// so a slow test or hook gets another request from time to time. A real hang still times out.
import { access } from 'node:fs'
import { afterAll, beforeEach } from 'vitest'

const intervalMs = 20_000

const timer = setInterval(() => {
  access('.', () => undefined)
}, intervalMs).unref()

beforeEach(() => {
  timer.refresh()
})

afterAll(() => {
  timer.close()
})
