/**
 * Checks the free space of the log's disk periodically. Below a reserve the log accepts no appends.
 * The reserve leaves space for operations that free more: trims, compaction, and reopening the log.
 */
import { type Clock, GoetheError } from '@goethe/core'
import { textOfSize } from '@goethe/core/internal/text'
import type { DiskSpace } from './disk-space.js'
import { RepeatedCheck } from '../config/repeated-check.js'

interface DiskGuardOptions {
  directory: string
  /** 0 for no reserve. */
  reserveBytes: number
  checkIntervalMs: number
  clock: Clock
  space: DiskSpace
  /** Called after each check. */
  onCheck?(): void
  /** Called with the reason when appends stop, and without one when they continue. */
  onChange?(reason: string | undefined): void
  /** Called if the free space cannot be determined. Appends continue then. */
  onError?(error: unknown): void
}

/**
 * Appends continue only when this many times the reserve is free. Otherwise they could stop and
 * continue all the time.
 */
const hysteresis = 1.1

export class DiskGuard {
  readonly #options: DiskGuardOptions
  #freeBytes: number | undefined
  #totalBytes: number | undefined
  #short = false
  readonly #checks: RepeatedCheck

  constructor(options: DiskGuardOptions) {
    this.#options = options
    const { clock, checkIntervalMs: intervalMs } = options
    this.#checks = new RepeatedCheck({ clock, intervalMs, check: () => this.#check() })
  }

  /** The free bytes at the last check. */
  get freeBytes(): number | undefined {
    return this.#freeBytes
  }

  get totalBytes(): number | undefined {
    return this.#totalBytes
  }

  /** True if a failed log has room to open again. It must do so below the reserve, because trims need it. */
  get canReopen(): boolean {
    return (this.#freeBytes ?? Infinity) >= this.#options.reserveBytes / 4
  }

  /** Why the log accepts no appends at the moment, as a sentence. */
  get reason(): string | undefined {
    const { shortage } = this
    if (shortage === undefined) return undefined
    const { reserveBytes } = this.#options
    return (
      `The disk of the log has ${shortage}; the log accepts appends again ` +
      `once ${roughSize(reserveBytes * hysteresis)} are free`
    )
  }

  /** How much space is free while it is too little, as the end of a sentence. */
  get shortage(): string | undefined {
    if (!this.#short) return undefined
    const { reserveBytes } = this.#options
    return (
      `${roughSize(this.#freeBytes ?? 0)} free, less than the ` +
      `reserve of ${textOfSize(reserveBytes)} (disk.reserveBytes)`
    )
  }

  /** Returns the error for appends while there is too little space. */
  refusal(): GoetheError | undefined {
    const { reason } = this
    if (reason === undefined) return undefined
    return new GoetheError('GOETHE_READ_ONLY', reason, {
      details: { retryDelayMs: this.#options.checkIntervalMs },
    })
  }

  /** Checks once, and then at each interval until `stop`. */
  async start(): Promise<void> {
    await this.check()
    this.#checks.start()
  }

  /** Checks now. */
  check(): Promise<void> {
    return this.#checks.now()
  }

  stop(): Promise<void> {
    return this.#checks.stop()
  }

  async #check(): Promise<void> {
    const { directory, space, reserveBytes, onCheck, onChange, onError } = this.#options
    try {
      const { freeBytes, totalBytes } = await space(directory)
      this.#freeBytes = freeBytes
      this.#totalBytes = totalBytes
      const short = freeBytes < (this.#short ? reserveBytes * hysteresis : reserveBytes)
      if (short !== this.#short) {
        this.#short = short
        onChange?.(this.reason)
      }
    } catch (error) {
      onError?.(error)
    }
    onCheck?.()
  }
}

function roughSize(bytes: number): string {
  const gibibytes = bytes / 2 ** 30
  return gibibytes >= 10 ? `${gibibytes.toFixed(1)} GiB` : `${(bytes / 2 ** 20).toFixed(1)} MiB`
}
