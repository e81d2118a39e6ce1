/** What a consumer tells its program about its options or a change of its topics. Every kind of log gives the same warnings. */
import { describeTopics } from '../arguments/cursor-topics.js'
import { limitedValuesMax } from '../limits.js'
import { warningText } from '../warnings/warn.js'

/** The texts name only the consumer's own topics, because its caller may have no permission to know of others. */
export function startedTooLateWarning(consumer: string, topics: string): string {
  return warningText(
    'GOETHE_STARTS_ANEW',
    `Consumer '${consumer}' of ${describeTopics(topics)} has already started anew at 'from', so it may have skipped ` +
      'the backlog of its earlier topics. To get that, delete this cursor and start again, which repeats the events ' +
      'of those topics that it has handled since. To do without it, delete the earlier cursor',
  )
}

export function waitsForWorkersWarning(consumer: string, topics: string): string {
  return warningText(
    'GOETHE_WAITS_FOR_WORKERS',
    `Consumer '${consumer}' of ${describeTopics(topics)} inherits the progress that this name has made with ` +
      'other topics. It delivers no events until the workers with those topics have stopped. ' +
      "If both are meant to run, give it another name, or pass 'inheritProgress: false'",
  )
}

export function narrowerHeirWarning(consumer: string, topics: string): string {
  return warningText(
    'GOETHE_NARROWER_MATCH',
    `Consumer '${consumer}' of ${describeTopics(topics)} inherits from other topics, and its 'match' may leave out ` +
      'events that this name has wanted there. It passes over those that it has never delivered. ' +
      'To get them, move the cursor back and start a worker with the earlier query. ' +
      "With 'orderBy' or endless attempts, one that it has begun waits for such a worker, and blocks those ordered after it",
  )
}

export function oldHoldWarning(consumer: string, topics: string): string {
  return warningText(
    'GOETHE_OLD_HOLD',
    `Consumer '${consumer}' of ${describeTopics(topics)} shares its name with a cursor of other topics that has a hold ` +
      'and no worker. That cursor keeps retention from removing events that this consumer has finished. ' +
      "Find it with cursors() or 'goethe cursors', and delete it once no worker needs its progress",
  )
}

/** A wrapper of the worker may not tell these names. */
export function batchesPauseWarning(consumer?: string, topics?: string): string {
  const name = consumer === undefined ? 'A consumer' : `Consumer '${consumer}'`
  return warningText(
    'GOETHE_BATCHES_PAUSE',
    `${name}${topics === undefined ? '' : ` of ${describeTopics(topics)}`} pauses between the calls of runBatches(), ` +
      'because many have failed in a row. In an outage, that is right. If bad events are the cause, throw a ' +
      "PermanentError for them, or nack their 'deliveries'",
  )
}

export function limitDiffersWarning(name: string): string {
  return warningText(
    'GOETHE_LIMIT_DIFFERS',
    `Running workers define the limit '${name}' differently, so the strictest definition applies. ` +
      "That is normal during a rolling update. Otherwise, give all of them the same 'concurrency', 'count' and 'perMs'",
  )
}

export function limitEachDiffersWarning(consumer: string): string {
  return warningText(
    'GOETHE_LIMIT_DIFFERS',
    `Running workers of consumer '${consumer}' define 'limitEach' differently. The 'by' that came first applies, with ` +
      "its strictest numbers. That is normal during a rolling update. Otherwise, give all of them the same 'by', 'concurrency', 'count' and 'perMs'",
  )
}

export function tooManyValuesWarning(consumer: string): string {
  return warningText(
    'GOETHE_TOO_MANY_VALUES',
    `Consumer '${consumer}' has started jobs for ${limitedValuesMax} values of 'limitEach' within 'perMs', which is the ` +
      "most that this log remembers. Further values wait. Choose a shorter 'perMs', or a tag with fewer values",
  )
}

export function lostEventsWarning(consumer: string, topics: string, count: number): string {
  return warningText(
    'GOETHE_EVENTS_LOST',
    `Consumer '${consumer}' of ${describeTopics(topics)} has lost ${count} unfinished ${count === 1 ? 'event' : 'events'} ` +
      'to retention or a trim so far. The default hold ends after 14 days, and at a retention by bytes. For a hold without bounds, set { hold: true }, ' +
      'pass --hold in a command, or call setHold(). Dead letters count too, if retention or a trim of their source removes them',
  )
}

/** Each further loss has another number and so another text, but a worker warns of losses only once. */
export function withFirstLossOnly(onWarning: (text: string) => void): (text: string) => void {
  let hasWarned = false
  return (text) => {
    const isLoss = text.endsWith(warningText('GOETHE_EVENTS_LOST', ''))
    if (!isLoss || !hasWarned) onWarning(text)
    hasWarned ||= isLoss
  }
}
