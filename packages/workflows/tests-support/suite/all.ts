import type { OpenLog } from '../logs.js'
import { testCancellations } from './cancellations.js'
import { testContinuations } from './continuations.js'
import { testJobs } from './jobs.js'
import { testOperations } from './operations.js'
import { testQueues } from './queues.js'
import { testReleases } from './releases.js'
import { testRivals } from './rivals.js'
import { testManagement } from './management.js'
import { testStarts } from './starts.js'
import { testUndos } from './undos.js'
import { testUpkeep } from './upkeep.js'

/** Declares the tests that workflows must pass on every kind of log. */
export function testWorkflows(open: OpenLog): void {
  testOperations(open)
  testManagement(open)
  testCancellations(open)
  testContinuations(open)
  testJobs(open)
  testQueues(open)
  testReleases(open)
  testRivals(open)
  testStarts(open)
  testUndos(open)
  testUpkeep(open)
}
