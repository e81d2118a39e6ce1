/** What an action would do. Its dialog is ready only after it has shown that, or why it is unknown. */
import type { JSX } from 'preact'
import type { RequestOptions } from '../server/request.js'
import { type Answer, useAnswer } from './use-answer.js'

const refreshMs = 5000

export interface Preview<Effect> extends Answer<Effect> {
  readonly isShown: boolean
}

/** `input` is what the user has entered; undefined while that is incomplete or wrong. */
export function usePreview<Input, Effect>(
  input: Input | undefined,
  load: (input: Input, options: RequestOptions) => Promise<Effect>,
): Preview<Effect> {
  const answer = useAnswer(input === undefined ? undefined : JSON.stringify(input), {
    load: (_key, options) => load(input!, options),
    everyMs: refreshMs,
    isCostly: true,
  })
  // An earlier result may understate the loss by now.
  if (answer.problem !== undefined) return { ...answer, result: undefined, isShown: true }
  return { ...answer, isShown: answer.result !== undefined }
}

interface PreviewProps<Effect> {
  readonly preview: Preview<Effect>
  readonly textOf: (effect: Effect) => string
}

export function ActionPreview<Effect>({ preview, textOf }: PreviewProps<Effect>): JSX.Element {
  const { result, problem, isLoading, isShown } = preview
  return (
    <p role="status" class={isShown ? 'warning' : ''}>
      {result !== undefined
        ? textOf(result)
        : problem !== undefined
          ? `The number of events that this affects is unknown, and may be all of them. ${problem}`
          : isLoading && 'Counting the events …'}
    </p>
  )
}
