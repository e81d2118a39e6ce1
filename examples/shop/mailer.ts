import type { ConsumerApi, EventLogApi, EventOf } from 'goethe/core'
import { type OrderEvent, topic } from './events.js'

export interface Mail {
  to: string
  subject: string
  /** The same if the mail is sent again, so that a mail server can notice it. */
  messageId: string
}

/**
 * Sends mails about orders. Several programs may do so at once: each event goes to one of them. If
 * a mail fails five times, its event goes to the topic `mails-failed`.
 */
export class Mailer {
  readonly #consumer: ConsumerApi
  readonly #send: (mail: Mail) => Promise<void>

  constructor(log: EventLogApi, send: (mail: Mail) => Promise<void>) {
    this.#send = send
    this.#consumer = log.consumer(topic, 'mailer', {
      match: { types: ['OrderPlaced', 'OrderPaid'] },
      orderBy: 'order', // The second mail about an order waits until the first one is sent.
      maxAttempts: 5,
      deadLetter: 'mails-failed',
    })
  }

  /** Sends mails until `close` is called. */
  run(): Promise<void> {
    return this.#consumer.run(({ id, type, data }: EventOf<OrderEvent>) =>
      this.#send({
        to: data.customer,
        subject: type === 'OrderPaid' ? 'Thank you' : `Please pay ${data.cents} cents`,
        messageId: `${id}@shop.example`,
      }),
    )
  }

  /** Lets `run` finish the mail that it is sending. */
  close(): Promise<void> {
    return this.#consumer.close()
  }
}
