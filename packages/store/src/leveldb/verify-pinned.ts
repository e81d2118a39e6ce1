import type { FileProblem } from '../damage.js'
import type { PinnedDirectory } from '../directory/pinned-directory.js'
import { type TableCheck, verifyLevelFiles } from './check-files.js'

/** Like `verifyLevelFiles`, but a path that leads elsewhere for a moment does not look like damage. */
export async function* verifyPinnedLevel(
  directory: PinnedDirectory,
  check?: TableCheck,
): AsyncGenerator<FileProblem, void, undefined> {
  try {
    for await (const problem of verifyLevelFiles(directory.pathToInspect(), check)) {
      // This throws after a closing, when the descriptor may belong to another file.
      directory.pathToInspect()
      const { file, message } = problem
      yield { ...problem, file: directory.withPath(file), message: directory.withPath(message) }
    }
  } catch (error) {
    directory.pathToInspect()
    throw directory.explain(error)
  }
}
