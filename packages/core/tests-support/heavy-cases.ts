/** Filters for the conformance cases that declare a `cost`. */
import { eventLogConformance } from '../conformance/event-log-conformance.js'
import type { DeclaredBody, TestFunctions } from '../conformance/suite.js'

type Declare = TestFunctions['it']

/** Leaves out the heavy cases, for a way to a log whose parts run them elsewhere. */
export function withoutHeavyCases(declare: Declare): Declare {
  return (title, body: DeclaredBody) => body.cost === 'heavy' || declare(title, body)
}

/** Also leaves out the long cases, for a variant of an engine or transport that runs them elsewhere. */
export function withoutLongCases(declare: Declare): Declare {
  return (title, body: DeclaredBody) => body.cost !== undefined || declare(title, body)
}

/** Like `withoutLongCases`, for the suite of a release that declares no costs. It takes them from today's cases. */
export function withoutLongTitles(declare: Declare): Declare {
  const titles = new Set<string>()
  eventLogConformance({
    name: 'titles',
    traits: ['clock', 'reopen', 'embedded'],
    describe: (_title, body) => body(),
    it: (title, body: DeclaredBody) => body.cost && titles.add(title),
    open: () => Promise.reject(new Error('These cases are only listed')),
  })
  return (title, body) => titles.has(title) || declare(title, body)
}
