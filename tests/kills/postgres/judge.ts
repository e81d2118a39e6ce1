/** Compares what the processes have reported with what the database has in the end. */
import assert from 'node:assert/strict'
import type { LogEvent } from '@goethe/core'
import { ofType } from '../reports.js'
import { type Report, seenOf } from './reports.js'
import { besideMark, jobOf } from './writer.js'

/** Throws if a promise is broken. `rows` are the texts in the application's own table. */
export function judge(
  reports: readonly Report[],
  stored: readonly LogEvent[],
  rows: readonly string[],
): void {
  checkOrder(stored)
  checkAnswers(reports, stored)
  checkTransactions(stored, rows)
  checkConsumer(reports, stored)
}

function checkOrder(stored: readonly LogEvent[]): void {
  const [nextSequence, nextNumber] = [counter(), counter()]
  for (const event of stored) {
    const [series, number] = event.text().split(' ') as [string, string]
    assert.equal(event.sequence, nextSequence(event.topic), `Topic '${event.topic}' has a gap`)
    const problem = `An event of '${series}' is lost, doubled or out of order`
    assert.equal(Number(number), nextNumber(series), problem)
  }
}

function checkAnswers(reports: readonly Report[], stored: readonly LogEvent[]): void {
  const byText = new Map(stored.map((event) => [event.text(), seenOf(event)]))
  for (const { appended, scheduled } of ofType(reports, 'wrote')) {
    if (appended === undefined) assert.ok(byText.has(scheduled!), `'${scheduled}' is lost`)
    else assert.deepEqual(byText.get(appended.text), appended, `'${appended.text}' is lost`)
  }
  for (const { text } of ofType(reports, 'refused'))
    assert.ok(!byText.has(text), `'${text}' was refused, but it is stored`)
  // An append that is sent again after a crash may get the same sequence, but it gets another id.
  for (const { event } of [...ofType(reports, 'read'), ...ofType(reports, 'received')]) {
    const problem = `A process has seen '${event.text}', and a crash took it back`
    assert.deepEqual(byText.get(event.text), event, problem)
  }
}

function checkTransactions(stored: readonly LogEvent[], rows: readonly string[]): void {
  const texts = stored.map((event) => event.text())
  const sorted = (start: string) => texts.filter((text) => text.startsWith(start)).sort()
  const isBeside = (text: string): boolean => text.endsWith(besideMark)
  const withRows = [...sorted('within'), ...texts.filter(isBeside)].sort()
  assert.deepEqual(withRows, rows.toSorted(), 'Rows and events differ')
  const jobs = rows.filter((text) => !isBeside(text)).map(jobOf)
  assert.deepEqual(sorted('job'), jobs.sort(), 'Rows and jobs differ')
}

/** An event may come again after a kill or a pause, but not after an ack that the log has confirmed. */
function checkConsumer(reports: readonly Report[], stored: readonly LogEvent[]): void {
  const earlier = earlierOfCustomers(stored)
  const handled = new Set<string>()
  const ackedAttempts = new Map<string, number>()
  for (const report of reports) {
    if (!('attempt' in report)) continue
    const { text } = report.event
    const before = earlier.get(text)
    assert.ok(before === undefined || handled.has(before), `'${text}' has overtaken '${before}'`)
    if (report.type === 'handled') handled.add(text)
    if (report.type !== 'acked') continue
    assert.ok(!ackedAttempts.has(text), `The log has confirmed two acks of '${text}'`)
    ackedAttempts.set(text, report.attempt)
  }
  for (const { event, attempt } of ofType(reports, 'received')) {
    const last = ackedAttempts.get(event.text) ?? Infinity
    assert.ok(attempt <= last, `'${event.text}' came again after its ack`)
  }
  for (const text of earlier.keys()) assert.ok(handled.has(text), `Nobody has handled '${text}'`)
}

/** Maps the text of each event to that of its customer's previous event. */
function earlierOfCustomers(stored: readonly LogEvent[]): Map<string, string | undefined> {
  const earlier = new Map<string, string | undefined>()
  const lasts = new Map<string, string>()
  for (const event of stored) {
    const customer = event.tags.find((tag) => tag.startsWith('customer:'))!
    earlier.set(event.text(), lasts.get(customer))
    lasts.set(customer, event.text())
  }
  return earlier
}

/** Returns a function that counts 1, 2, 3 and so on for each name. */
function counter(): (name: string) => number {
  const counts = new Map<string, number>()
  return (name) => counts.set(name, (counts.get(name) ?? 0) + 1).get(name)!
}
