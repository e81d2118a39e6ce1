import { envelopeProblem, isJson } from '@goethe/protocol/text'
import { exitCode } from '../output/exit-code.js'
import { Failure } from '../output/failure.js'

/** Refuses an argument that looks like a whole event. */
export function refuseEnvelope(text: string): void {
  const problem = isJson(text) ? envelopeProblem(text) : undefined
  if (problem === undefined) return
  throw new Failure(
    `${problem}. Pass only the data, with --type and --tag. If the whole text is your payload, pass it with --file or --whole`,
    { exitCode: exitCode.wrongUsage },
  )
}
