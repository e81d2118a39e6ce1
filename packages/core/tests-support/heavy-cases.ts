import type { TestFunctions } from '../conformance/suite.js'

/** How the titles of the conformance cases begin that take longest. */
const heavyCases = [
  'an event of 16 MiB',
  'one event that is too large keeps all of it out',
  '300 topics in one append',
  '1,500 topics are read',
  '1,200 lone appends',
  'postponed events take no room from new ones',
  'many events may wait for one',
  'every flipped bit and every missing end',
  'appends, trims, deletes, reads and verify leave a sound log (seed 2)',
  'appends, trims, deletes, reads and verify leave a sound log (seed 3)',
]

/** The cases that come next. They repeat calls or races hundreds of times. */
const longCases = [
  '1,200 blocks are removed',
  'a cursor never stands where the new topic has no event',
  'a log larger than what is read at a time',
  'appends in flight to a hundred topics',
  'decisions on the same events never contradict each other (seed 2)',
  'events of many intervals are found by their sequence',
  'finds what a filter of all events finds (seed 2)',
  'finds what a filter of all events finds (seed 3)',
  'the hand-over from store to live',
  'what is trimmed is no event for any position',
]

type Declare = TestFunctions['it']

/** Leaves out the heavy cases, for a way to a log whose parts run them elsewhere. */
export function withoutHeavyCases(declare: Declare): Declare {
  return without(heavyCases, declare)
}

/** Also leaves out the long cases, for a variant of an engine or transport that runs them elsewhere. */
export function withoutLongCases(declare: Declare): Declare {
  return without([...heavyCases, ...longCases], declare)
}

function without(titles: readonly string[], declare: Declare): Declare {
  return (title, body) => titles.some((one) => title.startsWith(one)) || declare(title, body)
}
