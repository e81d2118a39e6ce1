/**
 * Finds the rows that a log is going to refuse. The log refuses a whole batch, and knows no line numbers. Only the log
 * decides about a real append, because its clock and its limits may differ from those of the command.
 */
import { ArgumentError, type GoetheErrorCode, isGoetheError } from '@goethe/core'
import { nameBytes } from '@goethe/core/internal/arguments'
import { eventBytesMaxDefault, futureTimeMsMax } from '@goethe/core/internal/basics'
import { formatCount } from '@goethe/core/internal/text'
import { InputError, type InputEvent, type InputRecord } from '@goethe/input'
import { linesOfError } from '../output/failure.js'
import { skipAdvice, withAdvice } from './row-advice.js'

const rowFaults: Partial<Record<GoetheErrorCode, string>> = {
  GOETHE_TIME_IN_FUTURE: 'a time in the future',
  GOETHE_EVENT_TOO_LARGE: 'too many bytes',
}

const sizeAdvice =
  'Remove the row, or store only a part of it with --data-field. If it contains an array of events, pass --array-field FIELD'

function sizeFaultOf(bytes: number, bytesMax: number): string {
  return `an event of ${formatCount(bytes)} bytes, which is more than ${formatCount(bytesMax)}`
}

/** Throws for a record that is too large to be a payload. */
export function checkPayloadSize({ payload, place }: InputRecord, bytesMax: number): void {
  if (payload.length <= bytesMax) return
  throw new InputError(`${place} has ${sizeFaultOf(payload.length, bytesMax)}`, {
    advice: sizeAdvice,
    rowFault: rowFaults.GOETHE_EVENT_TOO_LARGE!,
  })
}

export class RefusedRows {
  readonly #eventBytesMax: number
  /** The first row for each error of the log. */
  readonly #first = new Map<GoetheErrorCode, InputError>()
  #validTopic: string | undefined
  /** Times up to this one are not in the future, so most rows need no clock. */
  #validTime = 0n

  constructor(eventBytesMax = eventBytesMaxDefault) {
    this.#eventBytesMax = eventBytesMax
  }

  /** Returns the error of an event that the log will probably refuse. */
  check(event: InputEvent, place: string): InputError | undefined {
    const found = this.#faultOf(event)
    if (found === undefined) return undefined
    const [code, fault, advice] = found
    const rowFault = rowFaults[code] ?? 'an invalid topic'
    const error = new InputError(`${place} has ${fault}`, { advice, rowFault })
    if (!this.#first.has(code)) this.#first.set(code, error)
    return error
  }

  /** Returns the lines that name the row behind an error of the log. */
  linesOn(error: unknown): string[] {
    const code = isGoetheError(error) ? error.code : undefined
    const reason = error instanceof ArgumentError ? 'GOETHE_INVALID_ARGUMENT' : code
    const row = reason && this.#first.get(reason)
    return row === undefined ? [] : linesOfError(withAdvice(row, skipAdvice))
  }

  #faultOf(event: InputEvent): [GoetheErrorCode, fault: string, advice: string] | undefined {
    const { topic, time = 0n, payload, attributes } = event
    if (time > this.#validTime) this.#validTime = BigInt(Date.now() + futureTimeMsMax) * 1_000_000n
    if (time > this.#validTime) {
      return [
        'GOETHE_TIME_IN_FUTURE',
        `the time ${new Date(Number(time / 1_000_000n)).toISOString()}, which is in the future`,
        'Check --time-zone and --time-format, or remove the row',
      ]
    }
    const bytes = payload.length + (attributes?.size ?? 0)
    if (bytes > this.#eventBytesMax) {
      return ['GOETHE_EVENT_TOO_LARGE', sizeFaultOf(bytes, this.#eventBytesMax), sizeAdvice]
    }
    try {
      if (topic !== this.#validTopic) nameBytes('topic', topic)
      this.#validTopic = topic
      return undefined
    } catch (error) {
      return [
        'GOETHE_INVALID_ARGUMENT',
        `an invalid topic: ${(error as Error).message}`,
        'Correct the name of the topic, or check --topic-field',
      ]
    }
  }
}
