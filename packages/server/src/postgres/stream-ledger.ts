/**
 * The bookkeeping of one Consume stream whose worker is in PostgreSQL. It gathers the program's commands into *steps*,
 * and turns their outcomes into reports. A step is one call to the database, which stores acks and other actions, and
 * leases new events. Deliveries have ascending numbers, so most of the state is the highest number that has reached
 * some stage.
 */
import { deliveryEndedError } from '@goethe/core/internal/consumer'
import type { RemoteAction, Step, StepOutcome } from '@goethe/postgres/served'
import type { ConsumeCommand, ConsumeReport, messages } from '@goethe/protocol'
import { remoteAction } from './stored-workers.js'

/** The most deliveries in one message, so that the program handles some while the next are on their way. */
const deliveriesMax = 256

export class StreamLedger {
  /** True if a command has given a reason for a step. */
  isDue = true
  /** The program has begun all deliveries up to this number. */
  begunTo = 0
  readonly #open: messages.ConsumeOpen
  #actions = new Map<number, RemoteAction>()
  /** How many more deliveries the program has allowed the server to send. */
  #credit = 0
  /** The program waits for all deliveries up to this number. */
  #awaitedTo = 0
  #lastSent: number
  /** True while the worker may have deliveries from an earlier stream that the program has not got. */
  #resends: boolean
  /** The last prefetched delivery. The log counts its attempt only when it hears that the program has begun it. */
  #lastPrefetched: number
  /**
   * The last delivery that is its event's final attempt. The program begins it only once a report says that it is
   * counted.
   */
  #lastToCount: number
  /** This stream has reported the attempts up to this number as counted. */
  #countedTo = 0
  /**
   * The numbers of deliveries that an earlier stream has sent, and that have ended without reaching the program. The program
   * counts without them until it has got a later one.
   */
  #gap = { size: 0, end: 0 }
  /** The deliveries that the worker had after the last step. One that vanishes without an action is lost. */
  #held: readonly number[] = []

  /** With `isContinued`, the worker has had earlier streams. */
  constructor(open: messages.ConsumeOpen, isContinued: boolean) {
    const received = isContinued ? Number(open.received) : 0
    this.#open = open
    this.#resends = isContinued
    this.#lastSent = this.#lastPrefetched = this.#lastToCount = received
    // Without `tellsBegun`, the client reports no starts, and each delivery counts as begun when it is sent.
    if (!open.tellsBegun) this.begunTo = received
  }

  get waitingActions(): number {
    return this.#actions.size
  }

  /** Splits the credit into the events that the program waits for (`wanted`) and those that it prefetches (`ahead`). */
  get demand(): NonNullable<Step['demand']> {
    const credit = Math.min(this.#credit, deliveriesMax)
    const awaited = this.#open.tellsBegun
      ? this.#awaitedTo + this.#gap.size - this.#lastSent
      : credit
    const wanted = Math.max(Math.min(awaited, credit), 0)
    return { wanted, ahead: credit - wanted, asksOnce: this.#open.usesBatches }
  }

  add({ begun = 0, awaited = 0, credit, ...command }: ConsumeCommand): void {
    const { wanted } = this.demand
    for (const number of command.extends) this.#act(number, { action: 'extend' })
    for (const number of command.acks) this.#act(number, { action: 'ack' })
    for (const nack of command.nacks)
      this.#act(nack.number, remoteAction({ action: nack.postpone ? 'postpone' : 'nack', ...nack }))
    for (const number of command.releases) this.#act(number, { action: 'release' })
    this.isDue ||=
      begun > this.begunTo && Math.max(this.#lastPrefetched, this.#lastToCount) > this.begunTo
    this.begunTo = Math.max(this.begunTo, Math.min(begun, this.#lastSent))
    if (this.begunTo > this.#gap.end) this.#gap.size = 0
    this.#awaitedTo = Math.max(this.#awaitedTo, awaited)
    this.#credit += credit
    this.isDue ||= credit > 0 || this.demand.wanted > wanted
    if (command.withdraw) this.withdrawCredit()
  }

  /** The program gets no more deliveries. */
  withdrawCredit(): void {
    this.isDue ||= this.#credit > 0
    this.#credit = 0
  }

  nextStep(): Step {
    const actions = this.#actions
    this.#actions = new Map()
    this.isDue = false
    const resendAfter = this.#resends ? this.#lastSent : undefined
    return { actions, begunTo: this.begunTo, demand: this.demand, resendAfter }
  }

  reportOf({ actions = new Map(), begunTo = 0 }: Step, outcome: StepOutcome): ConsumeReport {
    const { deliveries, isPaused } = outcome
    this.#noteSent(outcome)
    this.#lastPrefetched =
      deliveries.findLast(({ isBegun }) => !isBegun)?.number ?? this.#lastPrefetched
    const { tellsBegun } = this.#open
    // The lease has already counted a final attempt. But if the worker is lost, the server takes back the attempts that
    // it does not know to have begun. So the program waits for this confirmation.
    const confirms = tellsBegun && begunTo > this.#countedTo && this.#lastToCount > this.#countedTo
    if (confirms) this.#countedTo = begunTo
    this.#lastToCount = deliveries.findLast(({ isLast }) => isLast)?.number ?? this.#lastToCount
    if (!tellsBegun) this.begunTo = this.#lastSent
    this.#credit = Math.max(this.#credit - deliveries.length, 0)
    return {
      instance: '',
      settlements: this.#settlementsOf(actions, outcome),
      deliveries: deliveries.map(({ number, attempt, event, isLast, mayBeginEarly }) => {
        const { id, sequence, payload, attributes } = event
        const topic = event.topic === this.#open.topic ? undefined : event.topic
        const mustAwaitCount = isLast && tellsBegun
        return {
          number,
          id,
          sequence,
          attempt,
          payload,
          attributes,
          topic,
          mayBeginEarly,
          mustAwaitCount,
        }
      }),
      counted: confirms ? begunTo : undefined,
      recall: isPaused && outcome.held.some((number) => number > this.begunTo),
    }
  }

  #noteSent({ deliveries, lastNumber, resentTo }: StepOutcome): void {
    const last = resentTo ?? lastNumber
    const skipped = last - deliveries.length - this.#lastSent
    const end = resentTo ?? last - deliveries.length
    if (skipped > 0) this.#gap = { size: this.#gap.size + skipped, end }
    this.#lastSent = Math.max(last, this.#lastSent)
    this.#resends = last < lastNumber
    // A step that resends has leased nothing for the credit.
    this.isDue ||= typeof resentTo === 'number'
  }

  #settlementsOf(
    actions: ReadonlyMap<number, RemoteAction>,
    { held, expired }: StepOutcome,
  ): ConsumeReport['settlements'] {
    const remaining = new Set(held)
    const lost = new Set(expired)
    for (const number of this.#held)
      if (!remaining.has(number) && !actions.has(number)) lost.add(number)
    this.#held = held
    const stored: number[] = []
    for (const [number, { action }] of actions) {
      if (action === 'release') lost.delete(number)
      else if (action !== 'extend' && !lost.has(number)) stored.push(number)
    }
    return [
      ...(stored.length > 0 ? [{ numbers: stored, error: undefined }] : []),
      ...(lost.size > 0 ? [{ numbers: [...lost], error: deliveryEndedError() }] : []),
    ]
  }

  /** A later action replaces only an extension. */
  #act(number: number, action: RemoteAction): void {
    if ((this.#actions.get(number)?.action ?? 'extend') === 'extend')
      this.#actions.set(number, action)
    this.isDue = true
  }
}
