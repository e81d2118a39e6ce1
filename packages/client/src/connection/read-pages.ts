/**
 * Asks for the beginnings of reads through one stream, because most reads are short, and a call for
 * each costs several times as much as the read itself. If that is not possible, the read uses a call
 * of its own, which also reports errors.
 */
import type { ClientDuplexStream, Client as GrpcClient } from '@grpc/grpc-js'
import type { AbortSignalLike, GoetheError } from '@goethe/core'
import { type ReadPage, create, eventLogMethods, messages } from '@goethe/protocol'
import type { CallContext } from './call-context.js'
import { openDuplex } from './calls.js'
import { errorOf, isPassing, isUnknownMethod } from './failures.js'
import { before } from './waiting.js'

/** The server limits the items of a message. */
const pagesPerMessage = 500

interface PageRequest {
  readonly read: messages.ReadRequest
  readonly load: boolean
}

type PagesCall = ClientDuplexStream<messages.ReadPagesRequest, readonly ReadPage[]>

/** An idle stream ends after this time, because it would keep the process alive. */
const idleMs = 10_000

export class ReadPages {
  readonly #connection: CallContext
  /** Connections to servers that do not know the method. */
  readonly #without = new WeakSet<GrpcClient>()
  #stream: PageStream | undefined
  #opening: Promise<PageStream | undefined> | undefined

  constructor(connection: CallContext) {
    this.#connection = connection
  }

  /**
   * Resolves with undefined if there is no answer by the deadline, or the read has to use a call. Rejects
   * if the server refuses this client.
   */
  async read(
    request: PageRequest,
    deadline: number,
    signal: AbortSignalLike | undefined,
  ): Promise<ReadPage | undefined> {
    const client = await this.#connection.acquire(deadline, signal)
    if (this.#without.has(client)) return undefined
    const stream = this.#stream?.isOf(client) === true ? this.#stream : await this.#open(client)
    return stream && before(this.#connection, stream.ask(request), deadline, signal)
  }

  async #open(client: GrpcClient): Promise<PageStream | undefined> {
    this.#opening ??= this.#begin(client).finally(() => {
      this.#opening = undefined
    })
    return this.#opening
  }

  async #begin(client: GrpcClient): Promise<PageStream | undefined> {
    const connection = this.#connection
    const metadata = await connection.metadata()
    const call = openDuplex(client, eventLogMethods.readPages, metadata) as PagesCall
    const forget = connection.note(client, call)
    const stream = new PageStream(connection, client, call, (failure) => {
      forget()
      if (failure !== undefined && isUnknownMethod(failure)) this.#without.add(client)
      if (this.#stream === stream) this.#stream = undefined
    })
    this.#stream = stream
    return stream
  }
}

interface Waiter {
  resolve(page: ReadPage | undefined): void
  reject(error: GoetheError): void
}

class PageStream {
  readonly #connection: CallContext
  readonly #client: GrpcClient
  readonly #call: PagesCall
  readonly #waiting = new Map<number, Waiter>()
  #asked = 0
  #unsent: messages.PageRequest[] = []
  #isOver = false
  #isAnswered = false
  /** Ends the waiting reads; they use calls of their own, or get the error. */
  readonly #end: (error?: Error) => void
  #stopIdling: () => void = () => undefined

  constructor(
    connection: CallContext,
    client: GrpcClient,
    call: PagesCall,
    onEnd: (failure: Error | undefined) => void,
  ) {
    this.#connection = connection
    this.#client = client
    this.#call = call
    this.#end = (error) => {
      if (this.#isOver) return
      this.#isOver = true
      this.#stopIdling()
      stopListening()
      onEnd(error)
      // A stream that was answered may have ended because its token has expired.
      const isRefused = error !== undefined && !this.#isAnswered && !isUnknownMethod(error)
      const refusal = isRefused ? errorOf(error) : undefined
      for (const { resolve, reject } of this.#waiting.values()) {
        if (refusal === undefined || isPassing(refusal)) resolve(undefined)
        else reject(refusal)
      }
      this.#waiting.clear()
    }
    const stopListening = connection.onClose(() => {
      this.#end()
      call.cancel()
    })
    call.on('data', (pages: readonly ReadPage[]) => {
      this.#isAnswered = true
      for (const page of pages) {
        this.#waiting.get(page.number)?.resolve(page)
        this.#waiting.delete(page.number)
      }
    })
    call.on('error', this.#end)
    call.on('end', () => {
      this.#end()
    })
    this.#watchIdling()
  }

  isOf(client: GrpcClient): boolean {
    return this.#client === client && !this.#isOver
  }

  /** Resolves with undefined if the stream ends without an answer. */
  ask({ read, load }: PageRequest): Promise<ReadPage | undefined> {
    if (this.#isOver) return Promise.resolve(undefined)
    const number = ++this.#asked
    if (this.#unsent.length === 0) {
      // While the server has other reads to answer, those of a whole turn share a message.
      const defer = this.#waiting.size === 0 ? queueMicrotask : setImmediate
      defer(() => {
        this.#send()
      })
    }
    this.#unsent.push(create(messages.PageRequestSchema, { number: BigInt(number), read, load }))
    return new Promise((resolve, reject) => {
      this.#waiting.set(number, { resolve, reject })
    })
  }

  #send(): void {
    const pages = this.#unsent
    this.#unsent = []
    for (let at = 0; at < pages.length && !this.#isOver; at += pagesPerMessage) {
      this.#call.write(
        create(messages.ReadPagesRequestSchema, { pages: pages.slice(at, at + pagesPerMessage) }),
      )
    }
  }

  #watchIdling(): void {
    const asked = this.#asked
    this.#stopIdling = this.#connection.options.clock.setTimer(
      () => {
        if (this.#waiting.size > 0 || this.#asked > asked) this.#watchIdling()
        else {
          this.#end()
          this.#call.end()
        }
      },
      idleMs,
      'background',
    )
  }
}
