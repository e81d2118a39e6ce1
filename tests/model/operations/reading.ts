/** One iteration of a reader. It keeps the events that have come before a trim made the reader reject. */
import { type EventReader, type LogEvent, isGoetheError } from '@goethe/core'
import type { Question } from '../history/answers.js'
import { type Iteration, type Missed, type Noticed, judgeGaps } from '../history/gaps.js'
import type { Span } from '../history/span.js'
import type { World } from '../world.js'

export class Reading implements Iteration {
  events: LogEvent[] = []
  firstMoment = Infinity
  isLoop = false
  missed: Missed | undefined
  readonly #noticed: Noticed

  /** `isStrict` is false with `skipTrimmed`, and for an earlier release, which always goes on after a trim. */
  constructor(
    private readonly world: World,
    private readonly isStrict: boolean,
  ) {
    const { members, movesTimes, isRemote } = world.way
    // The last release's schema tells of no trim, and a member of a cluster may hear of one late.
    if (movesTimes || members !== undefined) this.#noticed = 'sequences'
    else this.#noticed = isRemote ? 'topics' : 'all'
  }

  async toArray(reader: EventReader): Promise<void> {
    await reader.toArray().then(
      (events) => (this.events = events),
      (error: unknown) => this.#noteMissed(error),
    )
  }

  async loop(
    source: AsyncIterable<LogEvent | LogEvent[]>,
    afterEach: () => Promise<void> | undefined,
  ): Promise<void> {
    this.isLoop = true
    try {
      for await (const some of source) {
        this.firstMoment = Math.min(this.firstMoment, this.world.instant().moment)
        this.events.push(...[some].flat())
        await afterEach()
      }
    } catch (error) {
      this.#noteMissed(error)
    }
  }

  /** Checks that a rejection has a removal as its reason, and that the events have no gap. */
  judge(question: Question, span: Span): void {
    if (!this.isStrict) return
    this.world.situations.note('a read rejects because a trim overtakes it', !!this.missed)
    judgeGaps(this.world.history, question, this, span, this.#noticed)
  }

  #noteMissed(error: unknown): void {
    const isMissed = isGoetheError(error, 'GOETHE_EVENT_NOT_FOUND') && error.details.isOvertaken
    if (!isMissed || !this.isStrict) throw error
    this.missed = error.details as unknown as Missed
    this.world.trace('a read has missed', this.missed)
  }
}
