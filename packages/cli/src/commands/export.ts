import { once } from 'node:events'
import { createGzip } from 'node:zlib'
import type { Position, TopicSelector } from '@goethe/core'
import type { Command } from 'commander'
import { countEvents } from '../listing/all-topics.js'
import { eventFields } from '../output/event-view.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { checkNamedTopic } from '../arguments/named-topic.js'
import { NewFile, fileAt } from '../backup/new-file.js'
import { withLog } from '../opening/open-log.js'
import { jsonLine } from '../output/json-line.js'
import {
  idOrTimeParser,
  parseSelector,
  positionHelp,
  positionParser,
} from '../arguments/position.js'
import { plural } from '../output/quantity-text.js'
import { Progress } from '../output/progress.js'
import type { Shell } from '../shell.js'

interface Options extends LogCommandOptions {
  output?: string
  from?: Position
  to?: bigint | Date
}

/** Takes lines, and puts them in their final place in `finish`. */
interface LineSink {
  write(lines: string): Promise<void>
  finish(): Promise<void>
  close(): Promise<void>
}

export function exportCommand(shell: Shell): Command {
  const command = logCommand('export', 'Export events as JSON lines.')
    .argument('[topics]', "a topic, 'prefix*', or '*' for all topics", parseSelector, '*')
    .option('-o, --output <file>', 'write to this file; a name that ends with .gz is compressed')
    .option('-f, --from <position>', 'start position (default: start)', positionParser())
    .option('-t, --to <position>', 'end position: a time or an id', idOrTimeParser())
    .action(async (topics: TopicSelector, options: Options) => {
      const { output, notes, signal } = shell
      const { from, to } = options
      await withLog(shell, options, { create: false }, async (log) => {
        const isAll = topics === '*' && from === undefined && to === undefined
        // If the events go to the terminal as well, a progress bar would garble them.
        const hasBar = notes.isTerminal && (options.output !== undefined || !output.isTerminal)
        const total = hasBar && isAll ? await countEvents(log) : undefined
        const progress = hasBar
          ? new Progress(shell, { title: 'Exporting', unit: 'events', total })
          : undefined
        const sink = await sinkOf(shell, options.output)
        let events = 0
        try {
          for await (const batch of log.read(topics, { from, to, signal }).batches()) {
            await sink.write(batch.map((event) => jsonLine(eventFields(event, 'auto'))).join(''))
            events += batch.length
            progress?.update(events)
            signal.throwIfAborted()
          }
          // Checked before the file gets its name.
          if (events === 0) await checkNamedTopic(log, topics)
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
  return withManual(command, {
    details: [
      `Each line is an object with topic, id (as text), sequence, time and payload, as in goethe read
--json, and the type, tags and metadata that the event has. If the payload is not text, payloadBase64
replaces payload. goethe import reads these files.
For a complete copy of the log, use goethe backup, which is also faster.`,
      positionHelp,
    ],
    examples: [
      ['goethe export -o all.ndjson.gz', 'all events'],
      ['goethe export orders --from 2026-01-01 | jq -r .payload', 'some, for another program'],
      ['goethe export orders | goethe import --server goethe://other:1337', 'to another log'],
    ],
  })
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
