import { isLetterTopic } from '@goethe/core/internal/arguments'
import { withoutMark } from '@goethe/core/internal/consumer'
import { retentionNotice } from '@goethe/core/internal/removal'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { ActionPreview, usePreview } from '../parts/action-preview.js'
import { Dialog } from '../parts/dialog.js'
import { Field } from '../parts/field.js'
import { Problem } from '../parts/notice.js'
import { type Outcome, done } from '../parts/outcome.js'
import { countText, durationInWords, exactSizeText, plural, sizeText } from '../parts/quantity.js'
import { typedAge, typedCount, typedSize } from '../parts/typed-values.js'
import { useDescription } from '../parts/use-description.js'
import type { Retention } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { may } from '../server/rights.js'
import { type RemovalPreview, extentText, letterText, previewRemoval } from './removal-preview.js'

const limits = [
  { name: 'ageMs', label: 'Age', hint: '30d', parse: typedAge, print: durationInWords },
  { name: 'bytes', label: 'Size', hint: '10 GB', parse: typedSize, print: exactSizeText },
  {
    name: 'count',
    label: 'Number of events',
    hint: '1,000,000',
    parse: typedCount,
    print: countText,
  },
] as const

/** Sets the limits of a topic, and says first how many events they remove. */
export function RetentionDialog({ topic }: { topic: string }): JSX.Element {
  const { result: description, problem } = useDescription(topic)
  // The server replaces all limits, so those that the user leaves alone must be the present ones.
  const isCurrent = !may('read', topic) || (description !== undefined && problem === undefined)
  const [typed, setTyped] = useState<{ [Name in keyof Retention]?: string }>({})
  const texts = limits.map(({ name, print }) => {
    // A huge `count` is no limit, but a mark on the retention of dead letters. `withoutMark` drops it.
    const value = withoutMark(description?.retention ?? null)?.[name]
    return typed[name] ?? (value === undefined ? '' : print(value))
  })
  const parsed = limits.map(({ parse }, at) => (texts[at]!.trim() ? parse(texts[at]!) : undefined))
  const isEmpty = parsed.every((one) => one === undefined)
  const isValid = parsed.every((one) => one === undefined || 'value' in one)
  const retention: Retention = Object.fromEntries(
    parsed.flatMap((one, at) => (one && 'value' in one ? [[limits[at]!.name, one.value]] : [])),
  )
  const preview = usePreview(isValid && !isEmpty ? retention : undefined, (wanted, options) =>
    previewRemoval(topic, wanted, options),
  )
  const apply = async (): Promise<Outcome> => {
    const path = pathOf(['v1', 'topics', topic, 'retention'])
    await call(path, isEmpty ? { method: 'DELETE' } : { method: 'PUT', body: retention })
    const removal = isEmpty
      ? ''
      : ' The log removes the rest within about a minute, unless it is held.'
    return done(`${topic} keeps ${retentionText(retention)} now.${removal}`)
  }
  return (
    <Dialog
      title={`Retention of ${topic}`}
      action={isEmpty ? 'Keep everything' : 'Set'}
      isDangerous={!isEmpty}
      isReady={isCurrent && (isEmpty || preview.isShown)}
      onAction={apply}
    >
      <p>
        The log removes the oldest events when one of these is exceeded. Empty means no maximum.
        Finished dead letters go with their events, and open ones by age or size. Holds and
        idempotency keys can keep events for longer.
        {!may('read', topic) && ' This replaces the present retention, which you may not read.'}
      </p>
      {limits.map(({ name, label, hint }, at) => (
        <Field
          key={name}
          label={label}
          hint={hint}
          value={texts[at]!}
          parsed={parsed[at]}
          onChange={(text) => setTyped((before) => ({ ...before, [name]: text }))}
        />
      ))}
      <Problem text={problem && `The present retention is unknown. ${problem}`} />
      <ActionPreview preview={preview} textOf={effectText} />
      {!isEmpty && <p>{retentionNotice(retention)}</p>}
    </Dialog>
  )
}

/** Pass the `topic` if the retention comes from its description. */
export function retentionText(retention: Retention | null, topic = ''): string {
  if (retention === null && isLetterTopic(topic))
    return 'dead letters at least as long as their originals'
  const { ageMs, bytes, count } = withoutMark(retention) ?? {}
  const parts = [
    ageMs === undefined ? [] : durationInWords(ageMs),
    bytes === undefined ? [] : sizeText(bytes),
    count === undefined ? [] : plural(count, 'event'),
  ].flat()
  return parts.length === 0 ? 'everything' : `at most ${parts.join(', ')}`
}

function effectText(preview: RemovalPreview | null): string {
  const none = 'This removes no event of the topic now.'
  if (preview === null) return none
  const { count, delayedCount, heldBy, leavesOlder, deadLetterCount } = preview
  const sentences = [
    count > 0 ? `This removes ${extentText(preview)}.` : none,
    delayedCount > 0 &&
      (heldBy === undefined
        ? `Within a day, it removes ${plural(delayedCount, 'event')} that the log still spares.`
        : `${heldBy} holds ${plural(delayedCount, 'more event')}, until it has finished them.`),
    letterText(preview),
    leavesOlder &&
      'Older events behind younger ones vanish from reads by time, and are redacted once all cursors and consumers have passed them.',
    (count + delayedCount + deadLetterCount > 0 || leavesOlder) &&
      'Removed events cannot come back.',
  ]
  return sentences.filter(Boolean).join(' ')
}
