/**
 * The trace of a seed. Each seed keeps it, because on real files and sockets a failure may not repeat. A line is
 * formatted at once, since its values can change later.
 */
import { mkdir, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { show } from './check.js'

/** An excerpt has at most so many lines of each kind, so that it fits into the output of CI. */
const namedLinesMax = 24
const upheavalLinesMax = 30
const lastLinesMax = 6
const lineLengthMax = 240

/** The moments in a failure: a span, the spans of an event, and the calls of a seed that hangs. */
const momentsPattern =
  /\b(?:begun:|ended:|stored|redacted|removed|live reader) [\d.]+(?:-[\d.]+)?|(?<=hangs in ).*?(?= after )/g

/** The lines that remove events, open a log, or tell of a fault. */
const upheavalPattern =
  /^(?:\d+ )?(?:trim|redact|deleteTopic|setRetention|enforceRetention|open|interrupt|disconnect|damage|repair|a kill|the directory is|the link loses|the bucket loses|the upgrade)\b/

export class Trace {
  readonly #lines: string[] = []

  constructor(private readonly prints: boolean) {}

  readonly add = (...facts: unknown[]): void => {
    const line = show(facts)
    this.#lines.push(line)
    if (this.prints) console.log(line)
  }

  get lastLine(): string {
    return this.#lines.at(-1) ?? ''
  }

  async save(path: string, failure: string): Promise<void> {
    const text = [...this.#lines, failure, ''].join('\n')
    await mkdir(dirname(path), { recursive: true })
    await writeFile(path, text)
  }

  /** The calls that a failure names, the latest removals, openings and faults, and the last lines. */
  excerptFor(failure: string): string[] {
    const lines = this.#lines
    const places = [...lines.keys()]
    const calls = lines.map(callOf)
    const wholeCall = (at: number): number[] =>
      calls[at] === undefined ? [at] : places.filter((other) => calls[other] === calls[at])
    const named = momentsIn(failure)
      .map((moment) => lines.findIndex((line) => line.startsWith(`${moment} `)))
      .filter((at) => at >= 0)
    const upheavals = places.filter((at) => upheavalPattern.test(lines[at]!)).reverse()
    const chosen = new Set([
      ...[...new Set(named.flatMap(wholeCall))].slice(0, namedLinesMax),
      ...upheavals.flatMap(wholeCall).slice(0, upheavalLinesMax),
      ...places.slice(-lastLinesMax),
    ])
    return places.filter((at) => chosen.has(at)).map((at) => shortened(lines[at]!))
  }
}

/** The moment at which the call of a line has begun. */
function callOf(line: string): string | undefined {
  return /^(?:\d+ (?:ends|fails) )?(\d+) /.exec(line)?.[1]
}

/** A call with an unknown outcome ends half a moment before the next read of the history. */
function momentsIn(failure: string): number[] {
  const numbers =
    failure
      .match(momentsPattern)
      ?.join(' ')
      .match(/[\d.]+/g) ?? []
  return [...new Set(numbers.map((text) => Math.ceil(Number(text))))]
}

/** The model has a topic with a name of 255 equal letters. */
function shortened(line: string): string {
  const short = line.replaceAll('\n', ' ').replaceAll(/(.)\1{8,}(?<!\d)/g, '$1$1$1…')
  return short.length > lineLengthMax ? `${short.slice(0, lineLengthMax)}…` : short
}
