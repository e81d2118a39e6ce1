/** Runs before each test file. */
import * as fc from 'fast-check'
import './equal-bytes.js'
import { firstSeed, runCount } from './seeds.js'

fc.configureGlobal({ seed: firstSeed(), numRuns: runCount(100) })
