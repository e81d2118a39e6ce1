/**
 * PostgreSQL has no clock that only runs forward. If somebody sets its clock back, a cursor loses the time since its last
 * call, and its retries come late. So a server tells each step how much time it has seen pass.
 */
import { type Clock, elapsedMsOf } from '@goethe/core/internal/basics'

const teamsMax = 10_000

export class CursorTimes {
  readonly #elapsedMs: () => number
  readonly #byTeam = new Map<number, { time: bigint; seenAtMs: number }>()

  constructor(clock: Clock) {
    this.#elapsedMs = elapsedMsOf(clock)
  }

  /** The time of a cursor is at least this, in nanoseconds. `team` is the session that its workers share. */
  earliest(team: number): string | undefined {
    const known = this.#byTeam.get(team)
    return (
      known &&
      String(known.time + BigInt(Math.floor(this.#elapsedMs() - known.seenAtMs)) * 1_000_000n)
    )
  }

  note(team: number, time: string): void {
    if (this.#byTeam.size >= teamsMax) this.#byTeam.clear()
    this.#byTeam.set(team, { time: BigInt(time), seenAtMs: this.#elapsedMs() })
  }
}
