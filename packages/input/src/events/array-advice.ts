/** Proposes values of --array-field for a JSON object that may hold the events. Only the user can choose among them. */
import { type JsonObject, namesOfPath, valueAt } from './json-fields.js'
import { shellWord } from '../shell-word.js'

type Members = JsonObject['value']

/** Programs wrap their events in few levels, such as `hits.hits` or `data.result.items`. */
const depthMax = 4
const proposalsMax = 3

/** Adds the proposals to other advice. It prefers the arrays whose objects have `field`, and then puts them first. */
export function withArrayAdvice(advice: string, { value }: JsonObject, field?: string): string {
  const arrays = [...arraysIn(value, '', depthMax)]
  const fitting = arrays.filter(({ first }) => {
    const json = { value: first, text: '' }
    return field !== undefined && valueAt(json, namesOfPath(json, field)) !== undefined
  })
  const options = (fitting.length > 0 ? fitting : arrays)
    .slice(0, proposalsMax)
    .map(({ path }) => `--array-field ${shellWord(path)}`)
  if (options.length === 0) return advice
  const proposal = `If the events are in an array, pass ${options.join(' or ')}`
  return fitting.length > 0 ? `${proposal}. ${advice}` : `${advice}. ${proposal}`
}

/** Yields the arrays of objects, each with its first one. */
function* arraysIn(
  members: Members,
  prefix: string,
  depth: number,
): Generator<{ path: string; first: Members }> {
  if (depth === 0 || !isObject(members)) return
  for (const [name, value] of Object.entries(members)) {
    if (/\p{Cc}/u.test(name)) continue
    const path = prefix + name
    if (isObject(value)) yield* arraysIn(value, `${path}.`, depth - 1)
    if (!Array.isArray(value) || !isObject(value[0])) continue
    yield { path, first: value[0] }
    // With more objects, the events of the others would be left out.
    if (value.length === 1) yield* arraysIn(value[0], `${path}.0.`, depth - 1)
  }
}

function isObject(value: unknown): value is Members {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}
