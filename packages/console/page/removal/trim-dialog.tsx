import { isFutureTrim, isTimePosition, trimPositionOfText } from '@goethe/core/internal/arguments'
import { dateOf, nanoseconds } from '@goethe/core/internal/basics'
import { type CursorManager, hiddenHolder } from '@goethe/core/internal/cursor'
import type { ParsedText } from '@goethe/core/internal/text'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { useManager } from '../parts/use-manager.js'
import { ActionPreview, usePreview } from '../parts/action-preview.js'
import { Dialog } from '../parts/dialog.js'
import { Field } from '../parts/field.js'
import { Problem } from '../parts/notice.js'
import { type Outcome, done, shortfall } from '../parts/outcome.js'
import { plural } from '../parts/quantity.js'
import { zone } from '../parts/time.js'
import { typedPosition } from '../parts/typed-values.js'
import { useAnswer } from '../parts/use-answer.js'
import { useDescription } from '../parts/use-description.js'
import { idText } from '../server/ids.js'
import { logNow } from '../server/log-time.js'
import { pathOf } from '../server/path.js'
import { type RequestOptions, call } from '../server/request.js'
import { fixedPosition } from './fixed-position.js'
import { type RemovalPreview, extentText, letterText, previewRemoval } from './removal-preview.js'

interface Trim extends RemovalPreview {
  /** Set if the request must name this time, because a trim by id leaves the open dead letters. */
  readonly time: string | undefined
}

interface Trimmed {
  readonly count: number
  readonly heldBy?: string
}

/** Removes the first events of a topic, and says first how many. */
export function TrimDialog({ topic }: { topic: string }): JSX.Element {
  const description = useDescription(topic).result
  const [text, setText] = useState('')
  const now = nanoseconds(new Date()) + (useAnswer('lead', { load: clockOffsetOfLog }).result ?? 0n)
  const parsed = text.trim() === '' ? undefined : parseEnd(text, now, description?.last.sequence)
  const position = parsed && 'value' in parsed ? parsed.value : undefined
  const preview = usePreview(position, (end, options) => previewTrim(topic, end, options))
  const { result, problem } = preview
  // If the preview has failed, the user may still trim, up to a position that reaches no later event.
  const uncounted = useAnswer(problem === undefined ? undefined : position, { load: fixedPosition })
  const before = result ? endOf(result) : uncounted.result
  const holder = result?.heldBy
  const advice = holdAdvice(holder, useManager({ topic, consumer: holder ?? '' }))
  const trim = async (): Promise<Outcome> => {
    const path = pathOf(['v1', 'topics', topic, 'trim'])
    const body = { before }
    return outcomeOf(
      await call<Trimmed>(path, { method: 'POST', body }),
      result ?? undefined,
      advice,
    )
  }
  return (
    <Dialog
      title={`Trim ${topic}`}
      action="Remove"
      isDangerous
      isReady={before !== undefined}
      onAction={trim}
    >
      <Field
        label="Remove events before"
        hint="2026-01-31, -30d, #42, end or an id"
        value={text}
        parsed={parsed}
        onChange={setText}
      />
      <ActionPreview preview={preview} textOf={(effect) => effectText(effect, advice)} />
      <Problem text={uncounted.problem} />
    </Dialog>
  )
}

/** How far the clock of the log is ahead of the browser's. */
async function clockOffsetOfLog(_key: string, options: RequestOptions): Promise<bigint> {
  return (await logNow(options)) - nanoseconds(new Date())
}

function parseEnd(text: string, now: bigint, lastSequence = Infinity): ParsedText<string> {
  const position = typedPosition(text, zone.value)
  const parsed = trimPositionOfText(position, now)
  if ('expected' in parsed) return parsed
  if (typeof parsed.value === 'number' && /^[\d,]+$/.test(text.trim()))
    return { expected: `-${text.trim()}d for an age in days, or #${text.trim()} for a sequence` }
  if (isTimePosition(position) && isFutureTrim({ before: dateOf(parsed.value as bigint) }, now))
    return { expected: 'a time that is not in the future, an age such as -30d, or end' }
  return typeof parsed.value === 'number' && parsed.value > lastSequence + 1
    ? { expected: `a sequence up to #${lastSequence + 1}, an age such as -30d, or end` }
    : { value: position }
}

async function previewTrim(
  topic: string,
  position: string,
  options: RequestOptions,
): Promise<Trim | null> {
  const time = isTimePosition(position) ? await fixedPosition(position, options) : undefined
  const preview = await previewRemoval(topic, { before: time ?? position }, options)
  return preview && { ...preview, time: preview.deadLetterCount > 0 ? time : undefined }
}

/** With an id, the trim removes no more than the preview has shown, also if events arrive or a hold ends meanwhile. */
function endOf({ count, deadLetterCount, time, beforeId }: Trim): string | undefined {
  return count + deadLetterCount === 0 ? undefined : (time ?? idText(beforeId))
}

/** `manager` is the projection or workflow journal that the holder belongs to. It is undefined while it loads. */
function holdAdvice(holder: string | undefined, manager: CursorManager | null | undefined): string {
  if (holder === undefined || holder === hiddenHolder || manager === undefined) return ''
  return manager?.refuses.includes('release')
    ? manager.advice
    : 'To remove those too, release its events on its page.'
}

function effectText(trim: Trim | null, advice: string): string {
  if (trim === null) return 'The topic has no events.'
  const { count, heldBy, delayedCount, leavesOlder, deadLetterCount, time } = trim
  const sentences = [
    `This removes ${extentText(trim)}.`,
    leavesOlder && 'Older events that have arrived after a younger one stay.',
    heldBy && `${heldBy} holds ${plural(delayedCount, 'more event')}.`,
    advice,
    heldBy && time && 'If that hold ends before you confirm, they go too.',
    letterText(trim),
    count + deadLetterCount > 0 && 'Removed events cannot come back.',
  ]
  return sentences.filter(Boolean).join(' ')
}

function outcomeOf({ count, heldBy }: Trimmed, preview: Trim | undefined, advice: string): Outcome {
  const removed = `Removed ${plural(count, 'event')}.`
  const holder = heldBy ?? preview?.heldBy
  if (holder !== undefined) {
    const held = `${removed} ${holder} holds the rest.`
    return shortfall(holder === preview?.heldBy ? `${held} ${advice}` : held)
  }
  if (count >= (preview?.count ?? 1)) return done(removed)
  const reason = preview ? 'The others were gone already.' : 'None is before this position.'
  return shortfall(`${removed} ${reason}`)
}
