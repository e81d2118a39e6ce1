import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { Field } from '../parts/field.js'
import { type Outcome, done } from '../parts/outcome.js'
import { plural, sizeText } from '../parts/quantity.js'
import { linkTo } from '../parts/route.js'
import { useAnswer } from '../parts/use-answer.js'
import { useDescription } from '../parts/use-description.js'
import { cursorsMax, cursorsPathOf, loadCursors } from '../server/cursors.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'

/** Deletes a topic, and says first what goes with it. */
export function DeleteDialog({ topic }: { topic: string }): JSX.Element {
  const [name, setName] = useState('')
  const { result: description, problem } = useDescription(topic)
  const { cursors = [] } = useAnswer(cursorsPathOf({ topic }), { load: loadCursors }).result ?? {}
  // Cursors over several topics outlive the topic.
  const count = cursors.filter((cursor) => cursor.topic === topic).length
  const atLeast = cursors.length >= cursorsMax ? 'at least ' : ''
  const remove = async (): Promise<Outcome> => {
    await call(pathOf(['v1', 'topics', topic]), { method: 'DELETE' })
    location.hash = linkTo(['topics'])
    return done(`Deleted the topic ${topic}.`)
  }
  return (
    <Dialog
      title={`Delete ${topic}`}
      action="Delete for ever"
      isDangerous
      isReady={name === topic}
      onAction={remove}
    >
      <p class="warning">
        This deletes the topic with{' '}
        {description && problem === undefined
          ? `${plural(description.count, 'event')} (${sizeText(description.bytes)})`
          : 'all its events'}
        {count > 0 && ` and the positions of ${atLeast}${plural(count, 'consumer')}`}. Its scheduled
        events and its dead letters go too. Nothing of it can come back.
      </p>
      <Field label="Type the name of the topic" hint={topic} value={name} onChange={setName} />
    </Dialog>
  )
}
