import type { Library } from './events.ts'

export function startMailer(log: Library, send: (text: string) => unknown) {
  const consumer = log.consumer('loans', 'mailer', { match: { types: ['Overdue'] } })
  const running = consumer.run(({ data }) => send(`${data.member}, please return ${data.book}`))
  return { consumer, running }
}
