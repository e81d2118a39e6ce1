// Helps a step to run tests/platforms/tour.
import { copyPrograms } from './project.mjs'

/** @param {string} project */
export function copyTour(project) {
  copyPrograms(project, 'tour/tour.mjs', 'tour/parts.mjs', 'tour/processes.mjs')
}

/**
 * Returns the tour's last line. Throws if the tour has ended before it.
 *
 * @param {string} printed
 */
export function summaryOf(printed) {
  const [summary] = /^\d+ of \d+ parts passed.*/m.exec(printed) ?? []
  if (summary === undefined) throw new Error(`The tour has ended early\n${printed}`)
  return summary
}
