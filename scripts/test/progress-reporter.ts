import type { Reporter, TestCase } from 'vitest/node'

/** A line is due after each tenth of the files, but short runs need none. */
const pauseMsMin = 5000
/** Without a line for this long, the run would seem to hang. */
const pauseMsMax = 60_000
/** The summary has the whole message. */
const messageLengthMax = 2000

/**
 * A reporter for vitest that prints how far a run is. If a minute passes without a line, it also names
 * the files that are running. It prints a failure at once, because an interrupted run has no summary.
 */
export default class ProgressReporter implements Reporter {
  #files = 0
  #ended = 0
  #passed = 0
  #failed = 0
  #printedTenths = 0
  #printedMs = 0
  #running = new Set<string>()
  #timer: NodeJS.Timeout | undefined

  onTestRunStart(files: readonly unknown[]) {
    this.#files = files.length
    this.#pause()
  }

  onTestModuleQueued({ relativeModuleId }: { relativeModuleId: string }) {
    this.#running.add(relativeModuleId)
  }

  onTestCaseResult(test: TestCase) {
    const { state, errors } = test.result()
    if (state === 'passed') this.#passed++
    if (state !== 'failed') return
    this.#failed++
    console.log(`  Failed: ${test.module.relativeModuleId}: ${test.fullName}`)
    for (const { message } of errors) console.log(`    ${message.slice(0, messageLengthMax)}`)
  }

  onTestModuleEnd({ relativeModuleId }: { relativeModuleId: string }) {
    this.#running.delete(relativeModuleId)
    const tenths = Math.floor((10 * ++this.#ended) / this.#files)
    if (tenths === this.#printedTenths || tenths === 10) return
    if (Date.now() - this.#printedMs < pauseMsMin) return
    this.#printedTenths = tenths
    this.#print('')
  }

  onTestRunEnd() {
    clearTimeout(this.#timer)
  }

  #print(more: string) {
    const tests = `passed: ${this.#passed}, failed: ${this.#failed}`
    console.log(`  ${this.#ended} of ${this.#files} files (${tests})${more}`)
    this.#pause()
  }

  #pause() {
    clearTimeout(this.#timer)
    this.#printedMs = Date.now()
    const nameRunning = () => this.#print(`; running: ${[...this.#running].join(', ')}`)
    this.#timer = setTimeout(nameRunning, pauseMsMax).unref()
  }
}
