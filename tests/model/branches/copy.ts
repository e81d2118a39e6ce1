/** A log in memory that knows which changes have made it. One list of changes begins another, or they have branched. */
import { EventLog, type EventLogOptions } from '@goethe/core'
import { type ByteLevel, copyOf } from '../../../packages/core/tests-support/copies.js'
import { steadyLevel } from '../../../packages/core/tests-support/unsteady-level.js'

/** Each change has a name of its own. */
export type Changes = readonly string[]

export function begins(start: Changes, all: Changes): boolean {
  return start.every((change, at) => all[at] === change)
}

export class Copy {
  log!: EventLog
  /** The events that a standby has removed by itself. No import brings them back. */
  readonly erased = new Set<string>()

  private constructor(
    private readonly level: ByteLevel,
    private readonly options: EventLogOptions,
    public changes: Changes,
  ) {}

  static async open(
    options: EventLogOptions,
    level: ByteLevel = steadyLevel(),
    changes: Changes = [],
  ): Promise<Copy> {
    const copy = new Copy(level, options, changes)
    await copy.reopen()
    return copy
  }

  async reopen(): Promise<void> {
    await this.log?.close()
    this.log = await EventLog.open(this.level, this.options)
  }

  /** Copies all entries, as a snapshot of a volume or a restore from a bucket does. The copy has the same id. */
  async snapshot(): Promise<Copy> {
    return Copy.open(this.options, await copyOf(this.level), this.changes)
  }

  /** The events, the scheduled events, the retentions and the cursors. */
  async content(): Promise<string[]> {
    const events = await this.log.read('*').toArray()
    // An earlier release has no scheduled events.
    const waiting = (await this.log.scheduled?.('*')) ?? []
    const retentions: string[] = []
    for (const topic of await this.log.topics()) {
      const { retention } = await this.log.describe(topic)
      if (retention) retentions.push(`${topic} keeps ${retention.count}`)
    }
    return [
      // A redacted event has no text.
      ...events.map((event) => event.text()).filter((text) => text !== ''),
      ...retentions,
      ...waiting.map(({ key }) => key),
      ...(await this.log.cursors())
        .map(({ consumer }) => consumer)
        .filter((name) => name.startsWith('cursor')),
    ]
  }
}
