/** A message consumer of Emmett. Each of its processors has a subscription, which reads all topics of the log. */
import {
  type AnyEvent,
  EmmettError,
  type ProjectorOptions,
  type ReactorOptions,
  getProjectorId,
  projector,
  reactor,
} from '@event-driven-io/emmett'
import type { BasicLogApi } from '@goethe/core'
import { CursorCheckpoints } from './cursor-checkpoints.js'
import type {
  GoetheConsumerOptions,
  GoetheEventConsumer,
  GoetheEventStore,
  GoetheHandlerContext,
} from './event-store-api.js'
import { type AnyProcessor, type EventSource, EventSubscription } from './event-subscription.js'
import type { GoetheReadEventMetadata, ReplaceRedacted } from './recorded-event.js'
import { TrimCheck } from './trim-check.js'

export class EventConsumer implements GoetheEventConsumer {
  readonly consumerId: string
  readonly #log: BasicLogApi
  readonly #context: GoetheHandlerContext
  readonly #subscriptions: EventSubscription[]
  readonly #replaceRedacted: ReplaceRedacted | undefined
  readonly #hold: boolean | undefined
  #running: Promise<void> | undefined

  constructor(
    log: BasicLogApi,
    eventStore: GoetheEventStore,
    { consumerId = 'goethe', processors = [], hold }: GoetheConsumerOptions = {},
    replaceRedacted?: ReplaceRedacted,
  ) {
    this.#replaceRedacted = replaceRedacted
    this.consumerId = consumerId
    this.#log = log
    this.#hold = hold
    this.#context = { eventStore }
    this.#subscriptions = processors.map((processor) => {
      // Such a processor does not tell its types.
      const trimCheck = this.#trimCheckOf(processor, undefined)
      const skipTrimmed = trimCheck === undefined
      const read: EventSource['read'] = (from) => log.read('*', { from, follow: true, skipTrimmed })
      return new EventSubscription(processor, { read }, { takesAny: false, trimCheck })
    })
  }

  get isRunning(): boolean {
    return this.#running !== undefined
  }

  get processors(): readonly AnyProcessor[] {
    return this.#subscriptions.map(({ processor }) => processor)
  }

  reactor<EventType extends AnyEvent = AnyEvent>(
    options: ReactorOptions<EventType, GoetheReadEventMetadata, GoetheHandlerContext>,
  ): AnyProcessor {
    const checkpoints = new CursorCheckpoints(
      this.#log,
      options.processorId,
      options.canHandle,
      this.#hold,
    )
    return this.#add(
      reactor({ ...options, checkpoints: checkpoints.checkpointer }),
      checkpoints,
      options.canHandle,
    )
  }

  projector<EventType extends AnyEvent = AnyEvent>(
    options: ProjectorOptions<EventType, GoetheReadEventMetadata, GoetheHandlerContext>,
  ): AnyProcessor {
    const { name = 'unknown', canHandle } = options.projection
    const { processorId = getProjectorId({ projectionName: name }) } = options
    const checkpoints = new CursorCheckpoints(this.#log, processorId, canHandle, this.#hold)
    return this.#add(
      projector({ ...options, processorId, checkpoints: checkpoints.checkpointer }),
      checkpoints,
      canHandle,
    )
  }

  start(): Promise<void> {
    this.#running ??= this.#run().finally(() => {
      this.#running = undefined
    })
    return this.#running
  }

  async stop(): Promise<void> {
    await this.#stopAll()
    // The caller of `start` gets an error.
    await this.#running?.catch(() => undefined)
  }

  close(): Promise<void> {
    return this.stop()
  }

  #add(
    processor: AnyProcessor,
    checkpoints: CursorCheckpoints,
    types: readonly string[] | undefined,
  ): AnyProcessor {
    const trimCheck = this.#trimCheckOf(processor, types)
    const options = { takesAny: types === undefined, trimCheck }
    this.#subscriptions.push(new EventSubscription(processor, checkpoints, options))
    return processor
  }

  /** A projector builds a read model, so it needs all events of its streams. A reactor can begin with any event. */
  #trimCheckOf(
    processor: AnyProcessor,
    types: readonly string[] | undefined,
  ): TrimCheck | undefined {
    const needsAll = processor.type === 'projector' && this.#hold !== false
    return needsAll ? new TrimCheck(this.#log, processor.id, types) : undefined
  }

  async #run(): Promise<void> {
    if (this.#subscriptions.length === 0) {
      throw new EmmettError('A consumer needs at least one processor')
    }
    const runs = this.#subscriptions.map((subscription) =>
      subscription.run(this.#context, this.#replaceRedacted),
    )
    try {
      await Promise.all(runs)
    } finally {
      await this.#stopAll()
      await Promise.allSettled(runs)
    }
  }

  async #stopAll(): Promise<void> {
    await Promise.all(this.#subscriptions.map((subscription) => subscription.stop()))
  }
}
