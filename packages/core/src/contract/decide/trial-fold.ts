/** Tries a definition on some events in memory, to learn what it makes of them. */
import type { FoldOptions } from '../api/decision-api.js'
import type { LogEvent } from '../api/log-event.js'
import { isPromise } from '../support/kinds.js'
import { copyState } from './state-copy.js'

export type Definition<State> = Pick<FoldOptions<State>, 'initial' | 'evolve'>

/** Returns a text that is equal for equal states. It is undefined if the definition throws, or its state is not data. */
export function trialFold<State>(
  definition: Definition<State>,
  events: readonly LogEvent[],
): string | undefined {
  try {
    let { state } = copyState(definition.initial())
    for (const event of events) {
      state = definition.evolve(state, withCopiedFields(event))
      // Unhandled, the rejection of an async function would end the program.
      if (isPromise(state)) return void state.catch(() => undefined)
    }
    return JSON.stringify([state], jsonOf)
  } catch {
    return undefined
  }
}

/** The data of an event may be a part of a real state, and `evolve` may change it. */
function withCopiedFields(event: LogEvent): LogEvent {
  return new Proxy(event, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name)
      return typeof value === 'function' ? (value.bind(target) as unknown) : copyState(value).state
    },
  })
}

function jsonOf(_key: string, value: unknown): unknown {
  if (typeof value === 'bigint') return String(value)
  const isList = typeof value === 'object' && value !== null && Symbol.iterator in value
  return isList && !Array.isArray(value) ? [...(value as Iterable<unknown>)] : value
}
