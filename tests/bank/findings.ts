export type Fault =
  | 'doubled'
  | 'doubled by a new child'
  | 'misdirected'
  | 'unpaid'
  | 'unrefunded'
  | 'changed winner'
  | 'ignored cancellation'
  | 'ignored second cancellation'
  | 'unreported cancellation'
  | 'unhandled rejection'
  | 'needless stop'
  | 'stuck'
  | 'error'

/** What has happened in one seed, and what was wrong. A workflow would catch an error, so checks report here. */
export class Findings {
  readonly trace: string[] = []
  /** The first message for each kind of fault. */
  readonly faults = new Map<Fault, string>()

  add(fault: Fault, message: string): void {
    if (this.faults.has(fault)) return
    this.faults.set(fault, message)
    this.trace.push(`WRONG (${fault}): ${message}`)
  }
}
