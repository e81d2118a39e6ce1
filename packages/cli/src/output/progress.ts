import { formatCount, formatDuration, formatSize } from '@goethe/core/internal/text'
import { SingleBar } from 'cli-progress'
import type { Output } from './output.js'

const units = { events: formatCount, entries: formatCount, bytes: formatSize } as const

/** The work whose progress is shown. */
interface ProgressOptions {
  title: string
  unit: keyof typeof units
  /** The total amount of work, if it is known. */
  total?: number | undefined
}

/**
 * Shows the progress of long work, its rate and the remaining time. Prints to standard error, and
 * only on a terminal.
 */
export class Progress {
  readonly #bar: SingleBar | undefined
  #options: ProgressOptions
  readonly #start = performance.now()

  constructor({ notes }: { readonly notes: Output }, options: ProgressOptions) {
    this.#options = options
    if (!notes.isTerminal) return
    const { total } = options
    this.#bar = new SingleBar({
      stream: notes.stream,
      format:
        total === undefined
          ? '{title}  {done}  {rate}'
          : '{title} [{bar}] {percentage}%  {done}  {rate}  {left}',
      barCompleteChar: '█',
      barIncompleteChar: '░',
      barsize: 30,
      hideCursor: true,
      clearOnComplete: true,
      // Otherwise the library would end the process itself.
      gracefulExit: false,
    })
    this.#bar.start(total ?? 0, 0, this.#texts(0))
  }

  update(done: number, total?: number): void {
    if (total !== undefined) {
      this.#options = { ...this.#options, total }
      this.#bar?.setTotal(total)
    }
    this.#bar?.update(done, this.#texts(done))
  }

  /** Removes the bar, so that the next output takes its place. Further calls do nothing. */
  stop(): void {
    this.#bar?.stop()
  }

  #texts(done: number): Record<string, string> {
    const { title, unit, total } = this.#options
    const seconds = (performance.now() - this.#start) / 1000
    const rate = seconds > 0 ? done / seconds : 0
    const leftMs = total === undefined || rate === 0 ? undefined : ((total - done) / rate) * 1000
    return {
      title,
      done: unit === 'bytes' ? units[unit](done) : `${units[unit](done)} ${unit}`,
      rate: `${units[unit](Math.round(rate))}/s`,
      left: leftMs === undefined ? '' : `${formatDuration(Math.max(leftMs, 0))} left`,
    }
  }
}
