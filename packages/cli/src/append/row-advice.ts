/** What the error of a row says about --skip-bad-rows. */
import { InputError } from '@goethe/input'

export const skipAdvice = 'To leave out bad rows and store the others, pass --skip-bad-rows'

export const joinedRowsAdvice =
  '--skip-bad-rows does not leave out this row, because a stray quotation mark may have joined several rows'

export const largeValueAdvice =
  '--skip-bad-rows does not leave out this value, because a missing bracket may have joined several events'

export const keepBadRowsNote =
  'Do not change the rows that were left out in the input itself. Add them separately, after the others'

export function withAdvice(error: InputError, more: string): InputError {
  const { message, advice, fault } = error
  return new InputError(message, {
    advice: advice ? `${advice}. ${more}` : more,
    fault,
    cause: error,
  })
}
