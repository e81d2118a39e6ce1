/**
 * Loads renewed certificates while the server runs. It reads their files periodically, because
 * watching does not notice when links to them are replaced, as Kubernetes does. New connections use
 * the new certificate; open ones keep the old one.
 */
import type { Clock } from '@goethe/core'
import type { Logger } from '../observe/log-writer.js'
import { RepeatedCheck } from '../config/repeated-check.js'

/**
 * A certificate is usually renewed days before it expires. But a compromised authority must be
 * replaced soon.
 */
const checkIntervalMs = 10_000

interface RenewedFilesOptions<Files> {
  /** Reads the files. Rejects if they are missing or do not fit together. */
  read(): Promise<Files | undefined>
  clock: Clock
  logger: Logger
  /** The log messages for new files that are used, and for new files that are invalid. */
  messages: { readonly taken: string; readonly refused: string }
}

export class RenewedFiles<Files extends object> {
  readonly #options: RenewedFilesOptions<Files>
  readonly #listeners = new Set<(files: Files) => void>()
  #files: Files
  #problem: string | undefined
  readonly #checks: RepeatedCheck

  /** `files` are the present ones. */
  constructor(options: RenewedFilesOptions<Files>, files: Files) {
    this.#options = options
    this.#files = files
    const { clock } = options
    this.#checks = new RepeatedCheck({
      clock,
      intervalMs: checkIntervalMs,
      check: () => this.#check(),
    })
    this.#checks.start()
  }

  /** The files for new connections. */
  get files(): Files {
    return this.#files
  }

  /** Calls the listener with new, valid files, until the returned function is called. */
  onChange(listener: (files: Files) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Checks the files now. Invalid files have no effect except for a log message. */
  check(): Promise<void> {
    return this.#checks.now()
  }

  stop(): Promise<void> {
    return this.#checks.stop()
  }

  async #check(): Promise<void> {
    const { read, logger, messages } = this.#options
    try {
      const files = await read()
      this.#problem = undefined
      if (files === undefined || isSame(files, this.#files)) return
      for (const listener of this.#listeners) listener(files)
      this.#files = files
      logger.info(messages.taken)
    } catch (error) {
      // Logged only once: the files stay invalid until somebody corrects them.
      const { message } = error as Error
      if (message === this.#problem) return
      this.#problem = message
      logger.error({ error }, messages.refused)
    }
  }
}

/**
 * Returns a function that watches files: it takes a listener for new files, and returns a function
 * that ends the watching.
 */
export function watchFiles<Files extends object>(
  options: RenewedFilesOptions<Files>,
  files: Files,
): (use: (files: Files) => void) => () => void {
  return (use) => {
    const renewed = new RenewedFiles(options, files)
    renewed.onChange(use)
    return () => void renewed.stop()
  }
}

function isSame<Files extends object>(files: Files, others: Files): boolean {
  return (Object.keys(files) as (keyof Files)[]).every((name) => {
    const [one, other]: [unknown, unknown] = [files[name], others[name]]
    return Buffer.isBuffer(one) && Buffer.isBuffer(other) ? one.equals(other) : one === other
  })
}
