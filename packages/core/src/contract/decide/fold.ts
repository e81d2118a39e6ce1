import type { FoldLog, FoldOptions, FoldResult } from '../api/decision-api.js'
import type {
  AnyQuery,
  EventTypeOf,
  KnownQuery,
  Matching,
  StoredEventOf,
} from '../api/typed-log.js'
import { Basis } from './basis.js'
import { checkFold, checkNoSurplus } from './decision-arguments.js'

/**
 * Folds the events that match into a state, as `decide` does. The state is up to date, as after a linearizable
 * read. With `until`, it is the state at that time, as far as the log knows it now.
 *
 * Rejects with the error of `evolve`, with GOETHE_CONFLICT if events are removed during each of `attemptsMax`
 * reads, with GOETHE_EVENT_NOT_FOUND if the state would lack trimmed events, with ArgumentError if it has `match`
 * and one of its topics has a retention, and as `read` does.
 */
export function fold<Log extends FoldLog, State, const Match extends AnyQuery = undefined>(
  log: Log,
  topic: string,
  options: FoldOptions<
    State,
    Matching<StoredEventOf<Log>, Match>,
    KnownQuery<Match, EventTypeOf<Log>>
  >,
): Promise<FoldResult<State>>
export async function fold<State>(
  log: FoldLog,
  topic: string,
  options: FoldOptions<State>,
  surplus?: unknown,
): Promise<FoldResult<State>> {
  checkNoSurplus('fold', surplus)
  const basis = new Basis(log, topic, options, checkFold(topic, options).attemptsMax)
  await basis.resume('linearizable')
  const { trimmedError } = basis
  if (trimmedError !== undefined) throw trimmedError
  const { state, position, snapshotDropped } = basis
  return snapshotDropped === undefined ? { state, position } : { state, position, snapshotDropped }
}
