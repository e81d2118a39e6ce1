/** Chooses the conformance cases that a variant of a log runs. */
import { hash } from 'node:crypto'
import type { DeclaredBody, TestFunctions } from '../conformance/suite.js'
import { runsAll } from './all-tests.js'

type Declare = TestFunctions['it']

/** Declares a case, or a group with its cases. */
type Declaration = () => unknown

/** A sample has one of so many short cases. */
const oneOf = 64

/**
 * Declares some of the short cases, or all cases in `npm test -- --all`. A hash of the variant's name and the title
 * chooses them, so each variant gets others, and a new case displaces none.
 */
export function sampleOf(variant: string, { describe, it }: TestFunctions): TestFunctions {
  if (runsAll) return { describe, it }
  // A runner fails for an empty group, so a group is declared only once it is known to have a case.
  const openGroups: Declaration[][] = []
  const declare = (declaration: Declaration): unknown =>
    openGroups.at(-1)?.push(declaration) ?? declaration()
  return {
    describe(title, body) {
      const members: Declaration[] = []
      openGroups.push(members)
      body()
      openGroups.pop()
      if (members.length > 0)
        declare(() => describe(title, () => members.forEach((member) => member())))
    },
    it: withoutLongCases((title, body) => {
      const number = hash('sha1', `${variant} ${title}`, 'buffer').readUInt32BE()
      if (number % oneOf === 0) declare(() => it(title, body))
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
function withoutLongCases(declare: Declare): Declare {
  return (title, body: DeclaredBody) => body.cost !== undefined || declare(title, body)
}
