// Runs before each test file. Many tests provoke warnings, and Node.js would print them past vitest.
// This prints only those of a test that fails.
import { beforeEach } from 'vitest'

/** @type {Error[]} */
let warnings = []

// This removes the listener of Node.js, or that of the worker's last file.
process.removeAllListeners('warning').on('warning', (warning) => warnings.push(warning))

beforeEach(({ onTestFailed }) => {
  warnings = []
  onTestFailed(() => warnings.forEach((warning) => console.warn(String(warning))))
})
