// Helps a step to run tests/platforms/tour.
import { copyPrograms } from './project.ts'

export function copyTour(project: string) {
  copyPrograms(project, 'tour/tour.mjs', 'tour/parts.mjs', 'tour/processes.mjs')
}

/** Returns the tour's last line. Throws if the tour has ended before it. */
export function summaryOf(printed: string) {
  const [summary] = /^\d+ of \d+ parts passed.*/m.exec(printed) ?? []
  if (summary === undefined) throw new Error(`The tour has ended early\n${printed}`)
  return summary
}
