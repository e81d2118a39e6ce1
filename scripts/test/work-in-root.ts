// Runs before each test file, so that a test has the same working directory wherever its run has started.
import { root } from '../support/run.ts'

process.chdir(root)
