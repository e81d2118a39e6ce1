import type { EventLogApi, TopicDescription } from '@goethe/core'
import { formatCount, formatSize } from '@goethe/core/internal/text'
import type { Command } from 'commander'
import { mapSome, topicPages } from '../listing/all-topics.js'
import { ifAllowed } from '../listing/if-allowed.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { escapeControls } from '../output/payload.js'
import type { Shell } from '../shell.js'
import { tableLines } from '../output/table.js'
import { formatTime } from '../arguments/time.js'

interface Options extends LogCommandOptions {
  prefix?: string
  names?: true
  deadLetters?: true
}

export function topicsCommand(shell: Shell): Command {
  const command = logCommand(
    'topics',
    'List the topics with their number of events, size, times and last arrival.',
  )
    .option('-p, --prefix <text>', 'list only topics whose names start with this text')
    .option('--dead-letters', 'also list each TOPIC/dead-letters')
    .option('--names', 'print only the names, one per line')
    .action(async (options: Options) => {
      const { output, signal } = shell
      await withLog(shell, options, { create: false }, async (log) => {
        const all: Listed[] = []
        for await (const page of topicPages(log, options.prefix, options.deadLetters)) {
          signal.throwIfAborted()
          if (options.names) {
            await output.lines(page.map(escapeControls))
            continue
          }
          // A caller who may only consume or administer a topic sees its name, but cannot describe
          // it.
          const topics = await mapSome(page, async (topic): Promise<Listed> => {
            return (await ifAllowed(log.describe(topic))) ?? { topic }
          })
          if (!isJson(options, output)) all.push(...topics)
          else for (const topic of topics) await output.json(topic)
        }
        if (all.length > 0) await output.lines(await tableLines(all, columns, output.colors))
        else if (!options.names && !isJson(options, output)) {
          await shell.notes.line(await noTopicsText(log, options.prefix))
        }
      })
    })
  return withManual(command, {
    details: [
      `Sizes count the payloads of the stored events; trimmed events do not count.
EARLIEST and LATEST are the events' own times. LAST ARRIVAL tells when the log got the last event.`,
    ],
    examples: [
      ['goethe topics', 'list all topics'],
      [
        "goethe topics --prefix sensor- --names | xargs -d'\\n' -n1 goethe describe",
        'describe several topics',
      ],
    ],
  })
}

/** A topic, or only its name if the caller may not read it. */
type Listed = Pick<TopicDescription, 'topic'> & Partial<TopicDescription>

/** Explains why the list is empty. */
async function noTopicsText(log: EventLogApi, prefix = ''): Promise<string> {
  const [other] = prefix === '' ? [] : await log.topics({ limit: 1 })
  if (other === undefined) return 'no topics yet'
  const name = escapeControls(other)
  return `no topic begins with '${escapeControls(prefix)}'; there are others, such as '${name}'`
}

const unknown = '–'

const columns = [
  { title: 'TOPIC', cell: ({ topic }: Listed) => escapeControls(topic) },
  {
    title: 'EVENTS',
    cell: ({ count }: Listed) => (count === undefined ? unknown : formatCount(count)),
    right: true,
  },
  {
    title: 'SIZE',
    cell: ({ bytes }: Listed) => (bytes === undefined ? unknown : formatSize(bytes)),
    right: true,
  },
  { title: 'EARLIEST', cell: ({ earliestTime }: Listed) => timeCell(earliestTime) },
  { title: 'LATEST', cell: ({ latestTime }: Listed) => timeCell(latestTime) },
  { title: 'LAST ARRIVAL', cell: ({ lastArrivedAt }: Listed) => timeCell(lastArrivedAt) },
]

function timeCell(time: Date | undefined): string {
  return time === undefined ? unknown : formatTime(time)
}
