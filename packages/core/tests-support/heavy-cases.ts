/** Chooses the conformance cases that a variant of a log runs. */
import { hash } from 'node:crypto'
import type { DeclaredBody, TestFunctions } from '../conformance/suite.js'
import { runsAll } from './all-tests.js'

type Declare = TestFunctions['it']

interface SampleOptions {
  /** The sample has one of so many cases. Default: 8. */
  oneOf?: number
  /** False drops the groups, so that their first cases need not run. Default: true. */
  hasGroups?: boolean
}

/**
 * Declares some of the short cases, or all cases in `npm test -- --all`. A hash of the variant's name and the title
 * chooses them, so each variant gets others, and a new case displaces none. The first case of each group runs too.
 */
export function sampleOf(
  variant: string,
  { describe, it }: TestFunctions,
  { oneOf = 8, hasGroups = true }: SampleOptions = {},
): TestFunctions {
  if (runsAll) return { describe, it }
  let isFirst = false
  return {
    describe(title, body) {
      if (!hasGroups) return body()
      return describe(title, () => {
        isFirst = true
        body()
      })
    },
    it: withoutLongCases((title, body) => {
      const number = hash('sha1', `${variant} ${title}`, 'buffer').readUInt32BE()
      if (isFirst || number % oneOf === 0) it(title, body)
      isFirst = false
    }),
  }
}

/** Like `sampleOf`, for a variant that never runs the long cases. */
export function shortSampleOf(variant: string, { describe, it }: TestFunctions): TestFunctions {
  return sampleOf(variant, { describe, it: withoutLongCases(it) })
}

/** Leaves out the heavy cases, for a way to a log whose parts run them elsewhere. */
export function withoutHeavyCases(declare: Declare): Declare {
  return (title, body: DeclaredBody) => body.cost === 'heavy' || declare(title, body)
}

/** Also leaves out the long cases, for a variant of an engine or transport that runs them elsewhere. */
export function withoutLongCases(declare: Declare): Declare {
  return (title, body: DeclaredBody) => body.cost !== undefined || declare(title, body)
}
