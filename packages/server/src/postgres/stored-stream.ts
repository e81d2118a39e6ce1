/**
 * Serves a Consume stream whose worker is in the database. If the stream breaks or this server ends, the program
 * continues at any server, and keeps its deliveries.
 *
 * Two loops run side by side. One reads the program's commands into a `StreamLedger`. The other runs *steps*: each is
 * one call to the database, which stores the gathered acks and other actions, and leases new events. Between steps, it
 * waits in `worker.rest` until there is new work.
 *
 * The *program* is the client's worker. It sends *commands*, whose *credit* says how many deliveries it can take, and
 * gets *reports*. Deliveries are numbered, and `ledger.begunTo` is the last one that it has begun. The ledger `isDue`
 * if it has something for a step.
 */
import { randomUUID } from 'node:crypto'
import { type Clock, GoetheError, isGoetheError } from '@goethe/core'
import { workerReturnMs } from '@goethe/core/internal/basics'
import { deliveryEndedError, setSilenceTimer } from '@goethe/core/internal/consumer'
import type { RemoteWorker, RemoteWorkers, Step } from '@goethe/postgres/served'
import type { ConsumeCommand, ConsumeReport } from '@goethe/protocol'
import { assertCommandSize, commandNumbersMax } from '../consume/command-size.js'
import { isSameOpening, openingOf } from '../consume/opening.js'
import type { WorkerStream } from '../served-workers.js'
import { isOwnedBy, isStreamed } from './stored-workers.js'
import { StreamLedger } from './stream-ledger.js'

export async function serveStoredStream(
  stream: WorkerStream,
  workers: RemoteWorkers,
  clock: Clock,
): Promise<void> {
  const { caller, open } = stream
  const onWarning = (message: string): void => {
    stream.options.onWarning?.(message)
    void sendReport(stream, { warnings: [message] })
  }
  const found = await workers.find(open.instance, onWarning)
  const continued = found !== undefined && continues(stream, found) ? found : undefined
  const id = continued?.stored.id ?? randomUUID()
  const { topic, consumer, tellsBegun } = open
  await sendReport(stream, {
    instance: id,
    settlements: continued === undefined && open.instance !== '' ? refusalsOf(stream.first) : [],
    countsBegun: tellsBegun,
    selects: open.match.length > 0 || open.orderBy !== '',
    knowsPermanent: true,
    knowsInheritance: true,
    knowsLimits: true,
  })
  for (const warning of stream.warnings ?? []) onWarning(warning)
  const definition = {
    owner: caller.name,
    topic,
    consumer,
    tellsBegun,
    options: { ...stream.options, onWarning },
  }
  const served = new StoredStream(stream, clock, continued !== undefined)
  await served.run(
    continued ?? (await workers.open({ id, instance: id }, definition, served.ended)),
  )
}

function continues({ caller, open }: WorkerStream, worker: RemoteWorker): boolean {
  const { definition, lastNumber, hasEnded } = worker.stored
  if (hasEnded || !isStreamed(worker)) return false
  const isSame = isSameOpening(openingOf(definition), open)
  // A restored database would give other events the numbers that the program has.
  return isSame && isOwnedBy(worker, caller) && open.received <= lastNumber
}

/** Answers what a program has repeated for an instance that has ended. */
function refusalsOf({
  acks,
  nacks,
  extends: extensions,
}: ConsumeCommand): ConsumeReport['settlements'] {
  const numbers = [...new Set([...extensions, ...acks, ...nacks.map(({ number }) => number)])]
  return numbers.length === 0 ? [] : [{ numbers, error: deliveryEndedError() }]
}

/** Ignores a failure, because the loop that reads the commands notices a broken stream. */
function sendReport({ send }: WorkerStream, report: Partial<ConsumeReport>): Promise<void> {
  return send({ instance: '', deliveries: [], settlements: [], ...report }).catch(() => undefined)
}

class StoredStream {
  readonly #stream: WorkerStream
  readonly #clock: Clock
  readonly #ledger: StreamLedger
  readonly #ending = new AbortController()
  /** Goes with the first step only. It takes the worker over from any earlier stream. */
  #claim: Step['claim']
  /** Ends the wait between two steps. */
  #resting: AbortController | undefined
  /** Resumes the reading of commands, which pauses while too many actions wait for a step. */
  #onStep: (() => void) | undefined
  #ping: number | undefined
  /** Set once the program has said that it leaves: the last delivery that it has received. */
  #leavesAt: number | undefined
  #failure: unknown

  constructor(stream: WorkerStream, clock: Clock, isContinued: boolean) {
    const { open, first } = stream
    this.#stream = stream
    this.#clock = clock
    this.#ledger = new StreamLedger(open, isContinued)
    this.#claim = { received: isContinued ? Number(open.received) : 0, returns: true }
    // The numbers of an earlier worker mean nothing to a new one.
    const { credit, ping } = first
    this.#add(
      isContinued || open.instance === ''
        ? first
        : { credit, ping, acks: [], nacks: [], extends: [], releases: [] },
    )
    void this.#read()
  }

  /** Fires after the last command. */
  get ended(): AbortSignal {
    return this.#ending.signal
  }

  /** There is no worker if the stream has ended before it could join its consumer. */
  async run(worker: RemoteWorker | undefined): Promise<void> {
    if (worker !== undefined) {
      await this.#serve(worker)
      // A program without `tellsEnd` does not announce that it leaves, so a clean end of its stream counts as that.
      const hasLeft =
        this.#leavesAt !== undefined || (!this.#stream.open.tellsEnd && this.#failure === undefined)
      if (hasLeft) await worker.leave(Math.min(this.#leavesAt ?? Infinity, this.#ledger.begunTo))
      else this.#awaitReturn(worker)
    }
    if (this.#failure !== undefined) throw this.#failure
  }

  async #serve(worker: RemoteWorker): Promise<void> {
    try {
      while (!this.ended.aborted || this.#ledger.isDue) {
        await this.#step(worker)
        await this.#rest(worker)
      }
    } catch (error) {
      // The program's next stream must get a new instance, which can take the cursor again.
      if (isGoetheError(error, 'GOETHE_FENCED')) await worker.leave(0).catch(() => undefined)
      throw error
    }
  }

  async #read(): Promise<void> {
    const { commands } = this.#stream
    try {
      for (let next = await commands.next(); next.done !== true; next = await commands.next()) {
        if (next.value.open !== undefined) this.#leavesAt = Number(next.value.open.received)
        this.#add(next.value)
        if (this.#ledger.waitingActions > commandNumbersMax)
          await new Promise<void>((resolve) => (this.#onStep = resolve))
      }
    } catch (error) {
      this.#failure = error
    }
    this.#ledger.withdrawCredit()
    this.#ending.abort()
    this.#resting?.abort()
  }

  #add(command: ConsumeCommand): void {
    assertCommandSize(command)
    this.#ledger.add(command)
    if (this.#leavesAt !== undefined) this.#ledger.withdrawCredit()
    this.#ping = command.ping ?? this.#ping
    // Only the database can tell that the deliveries still stand.
    this.#ledger.isDue ||= command.ping !== undefined
    if (this.#ledger.isDue) this.#resting?.abort()
  }

  async #step(worker: RemoteWorker): Promise<void> {
    const step = { claim: this.#claim, ...this.#ledger.nextStep() }
    const pong = this.#ping
    this.#claim = this.#ping = undefined
    this.#onStep?.()
    const outcome = await worker.step(step)
    if (!outcome.isHolder)
      throw new GoetheError('GOETHE_CANCELLED', 'The consumer continues on another connection')
    const report = { pong, ...this.#ledger.reportOf(step, outcome) }
    const { recall, counted, deliveries, settlements } = report
    if (pong || recall || counted || deliveries.length + settlements.length > 0)
      await sendReport(this.#stream, report)
  }

  async #rest(worker: RemoteWorker): Promise<void> {
    if (this.#ledger.isDue || this.ended.aborted) return
    this.#resting = new AbortController()
    await worker.rest(this.#ledger.demand, this.#resting.signal)
  }

  /** Gives the events to others unless the program continues at some server. If this fails, they time out. */
  #awaitReturn(worker: RemoteWorker): void {
    const { isAvailable } = this.#stream
    const giveUp = (): void => {
      // With `true`, the last attempts stay until they time out, because the absent program may still finish them.
      if (isAvailable()) worker.leave(this.#ledger.begunTo, true).catch(() => undefined)
    }
    if (isAvailable()) setSilenceTimer(this.#clock, giveUp, workerReturnMs, 'background')
  }
}
