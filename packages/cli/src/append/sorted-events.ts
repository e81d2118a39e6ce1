import type { EventSorter, InputEvent } from '@goethe/input'
import { Progress } from '../output/progress.js'
import type { Shell } from '../shell.js'

const eventsPerUpdate = 1000

/** Explains --sort in the help of commands that have it. */
export const sortHelp = `With --sort, the command first reads the whole input, and then appends its events from the oldest to
the newest. Events with the same time keep their order. A large input goes through a temporary file.`

/** Passes each event of a sorter to `append`, oldest first, and shows the progress. */
export async function appendSorted(
  shell: Shell,
  sorter: EventSorter,
  append: (event: InputEvent, place: string) => Promise<void>,
  skip = 0,
): Promise<void> {
  const progress = new Progress(shell, { title: 'Appending', unit: 'events', total: sorter.count })
  try {
    let seen = 0
    for await (const { event, place } of sorter.sorted(shell.signal)) {
      if (++seen > skip) await append(event, place)
      if (seen % eventsPerUpdate === 0) progress.update(seen)
    }
  } finally {
    progress.stop()
  }
}
