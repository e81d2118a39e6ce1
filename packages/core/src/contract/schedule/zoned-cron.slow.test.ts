/** Compares the calendar with a search that looks at the zone's clocks minute by minute. */
import { expect, test } from 'vitest'
import { type Pattern, randomPattern } from '../../../tests-support/cron-patterns.js'
import type { Random } from '../../../tests-support/random.js'
import { assertForSeeds, randomTimeout } from '../../../tests-support/seeds.js'
import { Calendar } from './calendar.js'

const minuteMs = 60_000
const hourMs = 60 * minuteMs
const dayMs = 24 * hourMs

/** Each zone with days on which its clocks change: by odd amounts, at midnight, or by a whole day. */
const changes: Record<string, string[]> = {
  'Europe/Berlin': ['2027-03-28', '2027-10-31', '2400-03-26'],
  'America/New_York': ['2027-03-14', '2027-11-07'],
  'America/Santiago': ['2027-04-04', '2027-09-05'],
  'America/Havana': ['2027-03-14', '2027-11-07'],
  'America/Nuuk': ['2027-03-28', '2027-10-31'],
  'Africa/Cairo': ['2024-04-25', '2024-10-31'],
  'Australia/Lord_Howe': ['2027-04-03', '2027-10-02'],
  'Pacific/Chatham': ['2027-04-03', '2027-09-25'],
  'Antarctica/Troll': ['2027-03-28', '2027-10-31'],
  'Pacific/Apia': ['2011-12-30'],
  'Asia/Kathmandu': ['1985-12-31'],
}

test(
  'patterns come as the clocks show them, around a change of the clocks',
  { timeout: randomTimeout },
  async () => {
    await assertForSeeds(150, async (random) => {
      const timeZone = random.pick(Object.keys(changes))
      const dateMs = Date.parse(random.pick(changes[timeZone]!))
      const minutes = minutesOf(timeZone, dateMs - 2 * dayMs, 5)
      const change = minutes.find(
        ({ wallMs }, index) => wallMs !== minutes[0]!.wallMs + index * minuteMs,
      )
      for (let count = 0; count < 4; count++)
        compare(random, randomPattern(random, change!.wallMs), timeZone, minutes)
    })
  },
)

test(
  'patterns come on their days, at the ends of months and years',
  { timeout: randomTimeout },
  async () => {
    await assertForSeeds(30, async (random) => {
      const timeZone = random.pick(['UTC', ...Object.keys(changes)])
      const year = random.pick([2027, 2028, 2100, 2400])
      const startMs = Date.UTC(year, random.pick([1, 1, 11, random.int(0, 11)]), random.int(1, 28))
      const minutes = minutesOf(timeZone, startMs, 45)
      for (let count = 0; count < 6; count++)
        compare(random, randomPattern(random, random.pick(minutes).wallMs), timeZone, minutes)
    })
  },
)

interface Minute {
  readonly timeMs: number
  /** What the clocks show, read as UTC. */
  readonly wallMs: number
}

function minutesOf(timeZone: string, startMs: number, days: number): Minute[] {
  const format = new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'short' })
  const offsetAt = (timeMs: number): number => Date.parse(`${format.format(timeMs)}Z`) - timeMs
  const minutes: Minute[] = []
  // A format is slow, so only a day with a change asks it for each quarter of an hour.
  for (let dayStartMs = startMs; dayStartMs < startMs + days * dayMs; dayStartMs += dayMs) {
    let offsetMs = offsetAt(dayStartMs)
    const hasChange = offsetAt(dayStartMs + dayMs) !== offsetMs
    for (let timeMs = dayStartMs; timeMs < dayStartMs + dayMs; timeMs += minuteMs) {
      if (hasChange && timeMs % (15 * minuteMs) === 0) offsetMs = offsetAt(timeMs)
      minutes.push({ timeMs, wallMs: timeMs + offsetMs })
    }
  }
  return minutes
}

/** The rule of docs/reference/rare-cases.md: a fixed time of day comes when the clocks first reach or pass it. */
function search({ isFixed, seconds, matches }: Pattern, minutes: readonly Minute[]): number[] {
  const times = new Set<number>()
  let reachedMs = minutes[0]!.wallMs - minuteMs
  for (const { timeMs, wallMs } of minutes) {
    if (isFixed && wallMs <= reachedMs) continue
    for (reachedMs += minuteMs; isFixed && reachedMs < wallMs; reachedMs += minuteMs)
      if (matches(reachedMs)) times.add(timeMs)
    if (matches(wallMs)) for (const second of seconds) times.add(timeMs + second * 1000)
  }
  return [...times]
}

function compare(
  random: Random,
  pattern: Pattern,
  timeZone: string,
  minutes: readonly Minute[],
): void {
  const recurrence = { cron: pattern.text, timeZone }
  const times = search(pattern, minutes)
  // The search cannot know what the clocks showed before its first minute.
  const startMs = minutes[0]!.timeMs + 3 * hourMs
  const endMs = minutes.at(-1)!.timeMs
  const show = (timeMs: number | undefined): string =>
    timeMs === undefined || timeMs >= endMs ? 'later' : new Date(timeMs).toISOString()
  const nearMs = minutes.find(({ wallMs }) => wallMs >= pattern.nearMs)!.timeMs
  const calendar = new Calendar()
  for (let count = 0; count < 12; count++) {
    const anyMs = random.int(startMs, endMs)
    const matchMs = random.pick(times) ?? anyMs
    const closeMs = nearMs + random.int(-2 * hourMs, 2 * hourMs)
    const afterMs = Math.max(random.pick([anyMs, matchMs, matchMs - 1, closeMs, closeMs]), startMs)
    const question = `'${pattern.text}' in ${timeZone} at ${new Date(afterMs).toISOString()}`
    const nextMs = times.find((timeMs) => timeMs > afterMs)
    expect(`${question}: ${show(calendar.next(recurrence, afterMs))}`).toBe(
      `${question}: ${show(nextMs)}`,
    )
    const firstMs = times.find((timeMs) => timeMs >= startMs)
    if (count % 6 > 0 || firstMs === undefined || afterMs < firstMs || afterMs >= endMs) continue
    const lastMs = times.findLast((timeMs) => timeMs <= afterMs)
    expect(`${question}: ${show(calendar.last(recurrence, afterMs, firstMs))}`).toBe(
      `${question}: ${show(lastMs)}`,
    )
  }
}
