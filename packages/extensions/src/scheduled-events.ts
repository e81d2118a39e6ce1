import type { AppendConditions, NewEvent, Payload } from '@goethe/core'

/**
 * Returns the options of an append, with each scheduled event replaced by what a function returns for it. Wrong
 * options stay as they are, so that the log refuses them.
 */
export function mapScheduled<Options extends AppendConditions | undefined>(
  options: Options,
  replace: (event: Payload | NewEvent) => Payload | NewEvent,
): Options {
  const entries = options?.schedule
  if (!Array.isArray(entries)) return options
  const schedule = options!.schedule!.map((entry) =>
    entry?.event === undefined ? entry : { ...entry, event: replace(entry.event) },
  )
  return { ...options, schedule }
}
