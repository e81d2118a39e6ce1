import { type ShopLog, topic } from './events.ts'

export interface Mail {
  to: string
  subject: string
  /** The same if the mail is sent again, so that a mail server can notice it. */
  messageId: string
}

/**
 * Sends mails about orders, until `consumer` is closed. Several programs may do so at once: each event
 * goes to one of them. If a mail fails 100 times, which takes over an hour, its event becomes a dead letter.
 */
export function startMailer(log: ShopLog, send: (mail: Mail) => unknown) {
  const consumer = log.consumer(topic, 'mailer', {
    match: { types: ['OrderPlaced', 'OrderPaid'] },
    orderBy: 'order', // The second mail about an order waits until the first one is sent.
    maxAttempts: 100, // With `orderBy`, the attempts are endless by default.
  })
  const running = consumer.run(({ id, type, data }) => {
    const subject = type === 'OrderPaid' ? 'Thank you' : `Please pay ${data.cents} cents`
    return send({ to: data.customer, subject, messageId: `${id}@shop.example` })
  })
  return { consumer, running }
}
