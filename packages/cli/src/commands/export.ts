import { once } from 'node:events'
import { createGzip } from 'node:zlib'
import type { LogEvent, TopicSelector } from '@goethe/core'
import { plural } from '@goethe/core/internal/text'
import type { Command } from 'commander'
import {
  type CsvOptions,
  checkCsvOptions,
  csvHelp,
  withCsvOptions,
} from '../arguments/csv-options.js'
import {
  type FilterOptions,
  hasFilter,
  readOptionsOf,
  withFilterOptions,
} from '../arguments/filter-options.js'
import { matchOf } from '../arguments/match-options.js'
import { chunksOf } from '../output/event-chunks.js'
import { csvPrinter } from '../output/event-csv.js'
import { countEvents } from '../listing/all-topics.js'
import { eventFields } from '../output/event-view.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { checkNamedTopic } from '../arguments/named-topic.js'
import { NewFile, fileAt } from '../backup/new-file.js'
import { withLog } from '../opening/open-log.js'
import { jsonLine } from '../output/json-line.js'
import { parseSelector, positionHelp } from '../arguments/position.js'
import { Progress } from '../output/progress.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions, FilterOptions, CsvOptions {
  output?: string
  skipTrimmed?: true
}

/** Takes lines, and puts them in their final place in `finish`. */
interface LineSink {
  write(lines: string): Promise<void>
  finish(): Promise<void>
  close(): Promise<void>
}

export function exportCommand(shell: Shell): Command {
  const command = logCommand('export', 'Export events as JSON lines or CSV.')
    .argument('[topics]', "a topic, 'prefix*', or '*' for all topics", parseSelector, '*')
    .option(
      '-o, --output <file>',
      'write to this file; .csv or .tsv makes a table, and .gz compresses',
    )
    .option('--skip-trimmed', 'go on if a trim overtakes the export')
    .action(async (topics: TopicSelector, typed: Options) => {
      const { output, notes, signal } = shell
      const options = withFormatOfName(typed)
      checkCsvOptions(options)
      const isToTerminal = options.output === undefined && output.isTerminal
      const print = options.format === 'csv' ? csvPrinter(options, isToTerminal) : jsonLinesOf
      await withLog(shell, options, { create: false }, async (log) => {
        const isAll = topics === '*' && !hasFilter(options)
        // A read cannot combine `deadLetters` with a query.
        const deadLetters = matchOf(options) === undefined
        // An archive must have all stored events, and above all those that retention is about to remove.
        const filters = await readOptionsOf(log, topics, { deadLetters, expired: true, ...options })
        // If the events go to the terminal as well, a progress bar would garble them.
        const hasBar = notes.isTerminal && !isToTerminal
        const total = hasBar && isAll ? await countEvents(log) : undefined
        const progress = hasBar
          ? new Progress(shell, { title: 'Exporting', unit: 'events', total })
          : undefined
        const sink = await sinkOf(shell, options.output)
        let events = 0
        try {
          const reader = log.read(topics, { signal, skipTrimmed: options.skipTrimmed, ...filters })
          for await (const batch of chunksOf(reader.batches())) {
            await sink.write(print(batch))
            events += batch.length
            progress?.update(events)
            signal.throwIfAborted()
          }
          // Checked before the file gets its name.
          if (events === 0) await checkNamedTopic(log, topics, options)
          if (events === 0 && options.format === 'csv') await sink.write(print([]))
          await sink.finish()
        } finally {
          progress?.stop()
          await sink.close()
        }
        if (options.output === undefined) return
        if (isJson(options, output)) return output.json({ events, file: options.output })
        await output.line(`${plural(events, 'event')} written to ${options.output}`)
      })
    })
  return withManual(withCsvOptions(withFilterOptions(command)), {
    details: [
      `Each line is an object with topic, id (as text), sequence, time and payload, as in goethe read
--json, and the type, tags and metadata that the event has. If the payload is not text, payloadBase64
replaces payload. goethe import reads these files.
For a complete copy of the log, use goethe backup, which is also faster.`,
      csvHelp,
      positionHelp,
    ],
    examples: [
      ['goethe export -o all.ndjson.gz', 'all events'],
      ['goethe export orders --type OrderPaid -o paid.csv', 'some, for a spreadsheet'],
      ['goethe export orders --since 2026-01-01 | jq -r .payload', 'some, for another program'],
      ['goethe export orders | goethe import --server goethe://other:1337', 'to another log'],
    ],
  })
}

/** Without --format, the name of the file chooses the format, as it does for an import. */
function withFormatOfName(options: Options): Options {
  if (options.format !== undefined) return options
  const [, extension] = /\.(csv|tsv)(\.gz)?$/i.exec(options.output ?? '') ?? []
  if (extension === undefined) return options
  const table: Options = { ...options, format: 'csv' }
  return extension.toLowerCase() === 'tsv' ? { delimiter: '\t', ...table } : table
}

function jsonLinesOf(events: readonly LogEvent[]): string {
  return events.map((event) => jsonLine(eventFields(event, 'auto'))).join('')
}

async function sinkOf({ output }: Shell, path: string | undefined): Promise<LineSink> {
  if (path === undefined) {
    const nothing = (): Promise<void> => Promise.resolve()
    return { write: (lines) => output.write(lines), finish: nothing, close: nothing }
  }
  const target = await fileAt(path)
  const file = await NewFile.create(target)
  return path.endsWith('.gz') ? packed(file, target) : plain(file, target)
}

function plain(file: NewFile, path: string): LineSink {
  return {
    write: (lines) => file.write(Buffer.from(lines)),
    finish: () => file.finish(path),
    close: () => file.close(),
  }
}

function packed(file: NewFile, path: string): LineSink {
  const gzip = createGzip()
  const written = (async () => {
    for await (const chunk of gzip as AsyncIterable<Uint8Array>) await file.write(chunk)
  })()
  // Passes a write error on to the calls of `write` and `finish`.
  written.catch((error: Error) => gzip.destroy(error))
  return {
    write: async (lines) => {
      if (!gzip.write(lines)) await Promise.race([once(gzip, 'drain'), written])
    },
    finish: async () => {
      gzip.end()
      await written
      await file.finish(path)
    },
    close: async () => {
      gzip.destroy()
      await written.catch(() => undefined)
      await file.close()
    },
  }
}
