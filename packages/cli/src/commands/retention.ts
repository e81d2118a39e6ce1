import { type EventLogApi, type RemovalPreview, type Retention, isGoetheError } from '@goethe/core'
import { retentionNotice } from '@goethe/core/internal/removal'
import { plural } from '@goethe/core/internal/text'
import { type Command, Option } from 'commander'
import { canAsk, confirm } from '../removal/confirm.js'
import { parseAge } from '../arguments/duration.js'
import { type LogCommandOptions, isJson, logCommand } from '../opening/log-command.js'
import { withManual } from '../output/manual.js'
import { withLog } from '../opening/open-log.js'
import { escapeControls } from '../output/payload.js'
import { parseCount, parseSize } from '../arguments/quantity.js'
import { letterText, previewOrReason, removalText } from '../removal/removal.js'
import { retentionText } from '../output/retention-text.js'
import type { Shell } from '../shell.js'
import { noteHolders } from '../removal/holders.js'

interface Options extends LogCommandOptions {
  age?: number
  size?: number
  count?: number
  clear?: true
  yes?: true
}

export function retentionCommand(shell: Shell): Command {
  const command = logCommand('retention', 'Show or set the retention of a topic.')
    .argument('<topic>')
    .option('--age <duration>', 'keep events that are newer than this: 12h, 7d, 4w', parseAge)
    .option(
      '--size <bytes>',
      'keep about this much payload of the newest events: 10GB, 64MiB',
      parseSize,
    )
    .option('--count <number>', 'keep this many of the newest events', parseCount)
    .addOption(
      new Option('--clear', 'remove the retention and keep everything').conflicts([
        'age',
        'size',
        'count',
      ]),
    )
    .option('-y, --yes', 'do not ask for confirmation on a terminal')
    .action(async (topic: string, options: Options) => {
      const { output } = shell
      const wanted = retentionOf(options)
      await withLog(shell, options, { create: false }, async (log) => {
        if (wanted) await announce(shell, log, topic, wanted, options)
        if (wanted !== undefined) await log.setRetention(topic, wanted)
        const retention = wanted === undefined ? (await log.describe(topic)).retention : wanted
        if (retention !== null) await noteHolders(shell, log, topic)
        if (isJson(options, output)) return output.json({ topic, retention })
        const text = retentionText(retention, wanted === undefined ? topic : undefined)
        await output.line(`${escapeControls(topic)} ${text}`)
      })
    })
  return withManual(command, {
    details: [
      `Without an option, the command shows the current retention. A new retention replaces the whole old one.
With several maximums, an event is removed as soon as it exceeds one of them. The process that has the
log open enforces the retention about once a minute. Events that a consumer or a projection holds are
kept. Within --size, so is an event with an idempotency key until it is a day old, with all later
ones. The age counts from an event's time, but each event stays for a day after its arrival, or for
the age if that is shorter. The command first prints how many events it will remove, and their span of
time. On a terminal, it then asks for confirmation; otherwise, it continues.

While a topic has a retention, decide and fold with a match on it reject. Under --count or --size,
workflows also refuse to watch it. Both work again after --clear, or if they pass skipTrimmed.

Units: kB, MB and GB are powers of 1000; KiB, MiB and GiB are powers of 1024. A day has 24 hours.
Write minutes as min, because m could mean months. For all formats, see docs/reference/values.md.`,
    ],
    examples: [
      ['goethe retention orders', 'show the current retention'],
      ['goethe retention requests --age 7d --size 10GB', 'keep one week, but at most 10 GB'],
      ['goethe retention requests --clear', 'keep everything'],
    ],
  })
}

/** Prints what the new retention does, and asks for confirmation if there is a terminal. */
async function announce(
  shell: Shell,
  log: EventLogApi,
  topic: string,
  retention: Retention,
  options: Options,
): Promise<void> {
  const name = escapeControls(topic)
  const preview = await previewOrReason(log, topic, { retention }).catch((error: unknown) => {
    if (!isGoetheError(error, 'GOETHE_TOPIC_NOT_FOUND')) throw error
    return `There is no topic ${name} yet. It gets the retention with its first event.`
  })
  const effects = typeof preview === 'string' ? [preview] : effectsOf(topic, preview)
  for (const line of [...effects, retentionNotice(retention)]) await shell.notes.line(line)
  if (canAsk(shell)) await confirm(shell, `Set this retention of ${name}?`, options)
}

function effectsOf(topic: string, preview: RemovalPreview): string[] {
  const { count, delayedCount, heldBy, leavesOlder, deadLetterCount } = preview
  const name = escapeControls(topic)
  return [
    count > 0 &&
      `${removalText(topic, preview)} This happens within about a minute while the log is open. ` +
        'After that, events are removed as soon as they exceed a maximum.',
    delayedCount > 0 &&
      (heldBy === undefined
        ? `Within a day, this removes ${plural(delayedCount, 'event')} of ${name} that the log still spares.`
        : `Once the hold of ${escapeControls(heldBy)} ends, this removes ${plural(delayedCount, 'more event')}.`),
    deadLetterCount > 0 && letterText(deadLetterCount),
    leavesOlder &&
      `${name} has older events behind younger ones. Reads by time leave them out at once, and retention redacts them once all cursors and consumers have passed them.`,
  ].filter((line) => line !== false)
}

/** Returns null to clear the retention, and undefined to leave it as it is. */
function retentionOf({ age, size, count, clear }: Options): Retention | null | undefined {
  if (clear) return null
  if (age === undefined && size === undefined && count === undefined) return undefined
  return {
    ...(age === undefined ? {} : { ageMs: age }),
    ...(size === undefined ? {} : { bytes: size }),
    ...(count === undefined ? {} : { count }),
  }
}
