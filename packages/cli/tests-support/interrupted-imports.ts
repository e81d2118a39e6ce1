/** Generates imports, interrupts them, continues them between live events as the command says, and compares their logs. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { EventLog } from '@goethe/core'
import * as fc from 'fast-check'
import { expect } from 'vitest'
import { TestServer, memoryLog } from '../../client/tests-support/test-server.js'
import { runGoethe } from './run-goethe.js'
import { temporaryFolder } from './temporary-folder.js'

export interface Variant {
  add: boolean
  order: '' | '--sort' | '--newest-first'
  files: number
}

export const variants: Variant[] = [false, true].flatMap((add) =>
  (['', '--sort', '--newest-first'] as const).flatMap((order) =>
    [1, 3].map((files) => ({ add, order, files })),
  ),
)

/** Runs a command, and kills it after it has stored about `count` events. Resolves with its notes so far. */
export type Kill = (words: string[], count: number, log: EventLog) => Promise<string>

/** Few values make many equal rows, also on both sides of the import's start. */
const anyRow = fc.tuple(fc.constantFrom(10, 11, 12), fc.constantFrom('a', 'b', 'c'), fc.nat(1))

export function interruptedImports(
  variant: Variant,
  kill: Kill,
  { copies = 1, onlyKills = false } = {},
) {
  const anyStop = fc.record({
    isKill: onlyKills ? fc.constant(true) : fc.boolean(),
    percent: fc.nat(99),
    liveTopics: fc.subarray(['a', 'b', 'c']),
  })
  return fc.property(
    fc.array(anyRow, { minLength: 10, maxLength: 30 }),
    fc.array(anyStop, { minLength: 1, maxLength: 3 }),
    async (values, stops) => {
      const rows = values.flatMap(([day, topic, cents]) =>
        Array<string>(copies).fill(`${day}.03.2024,${topic},${cents}`),
      )
      const whole = await importedEvents(variant, rows, [], kill)
      expect(whole).toHaveLength(rows.length + (variant.add ? earlierRows.length : 0))
      expect(await importedEvents(variant, rows, stops, kill)).toEqual(whole)
    },
  )
}

const earlierRows = ['10.03.2024,a,0', '10.03.2024,b,0', '10.03.2024,a,1']
const tableOf = (rows: readonly string[]): string => ['day,shop,cents', ...rows, ''].join('\n')

async function importedEvents(
  { add, order, files }: Variant,
  rows: readonly string[],
  stops: readonly { isKill: boolean; percent: number; liveTopics: string[] }[],
  kill: Kill,
): Promise<string[]> {
  const { folder, remove } = await temporaryFolder()
  const log = await memoryLog()
  const server = await TestServer.start(log)
  const paths = Array.from({ length: files }, (_, at) => join(folder, `${at}.csv`))
  const write = async (badAt = -1): Promise<void> => {
    const bad = badAt % 2 === 0 ? 'pending,a,0' : 'a short row'
    const all = rows.map((row, at) => (at === badAt ? bad : row))
    const size = Math.ceil(all.length / files)
    for (const path of paths) await writeFile(path, tableOf(all.splice(0, size)))
  }
  const options =
    `--delimiter , --topic-field shop --time-field day --time-format %d.%m.%Y --server ${server.address}`.split(
      ' ',
    )
  try {
    if (add) await runGoethe(['import', ...options], { input: tableOf(earlierRows) })
    let words = ['import', ...paths, ...options, order, add ? '--add' : ''].filter(Boolean)
    for (const { isKill, percent, liveTopics } of stops) {
      const at = Math.floor((rows.length * percent) / 100)
      await write(isKill ? undefined : at)
      if (isKill) words = afterKill(words, await kill(words, at, log))
      else {
        const { code, stderr } = await runGoethe(words)
        expect(code).toBe(1)
        words = printedCommand(stderr) ?? words
      }
      for (const topic of liveTopics) await log.append(topic, 'live')
    }
    await write()
    const { code, stderr } = await runGoethe(words)
    expect({ code, stderr }).toEqual({ code: 0, stderr })
    const events = await log.read('*').toArray()
    return events
      .filter((event) => event.text() !== 'live')
      .map((event) => `${event.time.toISOString()} ${event.topic} ${event.text()}`)
  } finally {
    await server.stop()
    await log.close()
    await remove()
  }
}

/** Returns the arguments of the command that continues a failed one. */
export function printedCommand(notes: string): string[] | undefined {
  const words = /^ {2}goethe (.+)$/m.exec(notes)?.[1]!.match(/'[^']*'|\S+/g)
  return words?.map((word) => word.replaceAll("'", ''))
}

/** Follows the manual. */
function afterKill(words: string[], notes: string): string[] {
  if (!words.includes('--add')) return [...words, '--resume']
  return [...words, ...(/run it again with (--resume-after) (\d+)/.exec(notes)?.slice(1) ?? [])]
}
