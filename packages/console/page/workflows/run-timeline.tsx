import type { RunDescription, TimelineEntry } from '@goethe/workflows'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { OpeningRow } from '../parts/opening-row.js'
import { linkToRun } from '../parts/route.js'
import { JsonBlock } from '../parts/text-block.js'
import { timeText } from '../parts/time.js'
import { linkToEvent } from '../topics/event-links.js'
import { StateBadge, elapsedText, errorLines, errorText, queryText, waitText } from './run-parts.js'
import { type OperationRow, type Span, rowsOf } from './timeline-rows.js'

const columns = 4

interface RunTimelineProps {
  readonly topic: string
  readonly run: RunDescription
  /** The end of the run, or the present time. */
  readonly until: number
}

/** The operations of a run, each with a bar on the run's time axis. */
export function RunTimeline({ topic, run, until }: RunTimelineProps): JSX.Element {
  const whole = { from: run.startedAt.getTime(), to: until }
  return (
    <table class="timeline">
      <caption>Timeline</caption>
      <thead>
        <tr>
          <th scope="col">Operation</th>
          <th scope="col">State</th>
          <th scope="col">Took</th>
          <th scope="col" class="minor">
            <div class="axis">
              <span>Start</span>
              <span>{elapsedText(whole.to - whole.from)}</span>
            </div>
          </th>
        </tr>
      </thead>
      <tbody>
        {rowsOf(run, until).map((row, at) =>
          'notice' in row ? (
            <tr key={at}>
              <td colSpan={columns} class="quiet">
                {row.notice} at {timeText(row.time)}.
              </td>
            </tr>
          ) : (
            <Operation key={at} topic={topic} row={row} whole={whole} />
          ),
        )}
        {(run.state === 'running' || run.isQueued) && run.heldBecause === undefined && (
          <tr>
            <td colSpan={columns} class="quiet">
              {run.isQueued
                ? queuedText(run)
                : 'A step is running, or the run waits for a worker. A step appears here when its first attempt has ended.'}
            </td>
          </tr>
        )}
      </tbody>
    </table>
  )
}

function queuedText({ waits: [delay] }: RunDescription): string {
  return delay?.until
    ? `The run begins at ${timeText(delay.until)}.`
    : 'No worker has begun the run yet.'
}

type Period = Pick<Span, 'from' | 'to'>

function Operation({
  topic,
  row,
  whole,
}: {
  topic: string
  row: OperationRow
  whole: Period
}): JSX.Element {
  const { name, entries, state, spans } = row
  const [isOpen, setIsOpen] = useState(false)
  const last = entries.at(-1)!
  const { kind, attempt = 1, error } = last
  // An operation whose first entry is already its end has no known start, unless that entry tells its duration.
  const isMeasured = entries[0]!.type !== 'Done' || last.durationMs !== undefined
  const isWaiting = state === 'waiting' || state === 'retrying'
  return (
    <>
      <OpeningRow
        onToggle={() => {
          setIsOpen(!isOpen)
        }}
      >
        <th scope="row">
          <button
            type="button"
            class="plain arrow"
            aria-label={`Details of ${name}`}
            aria-expanded={isOpen}
          />
          {name} <span class="quiet">{attempt > 1 ? `${kind}, ${attempt} attempts` : kind}</span>
        </th>
        <td>
          <StateBadge state={state} />
        </td>
        <td class="number">{isMeasured && elapsedText(spans.at(-1)!.to - spans[0]!.from)}</td>
        <td class="minor">
          <Bar spans={spans} whole={whole} />
          {error && state !== 'cancelled' && <div class="payload bad">{errorText(error)}</div>}
          {isWaiting && <div class="payload">{waitText(last)}</div>}
        </td>
      </OpeningRow>
      {isOpen && (
        <tr>
          <td colSpan={columns}>
            <div class="details">
              <dl>
                {entries.map((entry, at) => (
                  <EntryDetails key={at} topic={topic} entry={entry} />
                ))}
              </dl>
            </div>
          </td>
        </tr>
      )}
    </>
  )
}

function Bar({ spans, whole }: { spans: readonly Span[]; whole: Period }): JSX.Element {
  const percentOf = (time: number): number =>
    Math.max(0, Math.min(100, (100 * (time - whole.from)) / Math.max(1, whole.to - whole.from)))
  return (
    <div class="bar" aria-hidden="true">
      {spans.map(({ tone, from, to }, at) => (
        <span
          key={at}
          class={tone}
          title={`${timeText(new Date(from))}, ${elapsedText(to - from)}`}
          style={{ left: `${percentOf(from)}%`, width: `${percentOf(to) - percentOf(from)}%` }}
        />
      ))}
    </div>
  )
}

function EntryDetails({ topic, entry }: { topic: string; entry: TimelineEntry }): JSX.Element {
  const { type, kind, time, attempt, durationMs, until, match, child, value, error } = entry
  const event =
    kind === 'waitFor' ? (value as { topic: string; id: string; sequence: number } | null) : null
  return (
    <>
      <dt>{attempt ? `Attempt ${attempt}` : type === 'Waiting' ? 'Began' : 'Ended'}</dt>
      <dd>
        {attempt && 'ended '}
        {timeText(time)}
        {durationMs !== undefined && `, after ${elapsedText(durationMs)}`}
        {match && `, for ${queryText(match)}`}
        {until && `${type === 'Retrying' ? '; next attempt at' : ', until'} ${timeText(until)}`}
        {child && (
          <>
            , as <a href={linkToRun(topic, child)}>{child}</a>
          </>
        )}
        {event && (
          <>
            , with{' '}
            <a href={linkToEvent(event)}>
              {event.topic} #{event.sequence}
            </a>
          </>
        )}
        {error && (
          <pre class="stack" tabIndex={0}>
            {[...errorLines(error), ...(error.stack?.match(/^\s+at .*|^\S*@.*/gmu) ?? [])].join(
              '\n',
            )}
          </pre>
        )}
        {value !== undefined && <JsonBlock value={value} />}
      </dd>
    </>
  )
}
