// The state of a video, and the commands that change it. A repeated command appends nothing.
import { type StoredEventOf, decide, fold } from 'goethe/core'
import { type Video, type VideoLog, tagsOf, topicOf, topics } from './events.js'

export type VideoEvent = StoredEventOf<VideoLog>
export type Status = VideoEvent['type']

interface State {
  /** The type of the video's last event. */
  status?: Status
  /** Why it has failed. */
  reason?: string
}

export const deadlineMs = 3_600_000

/** The log fails the video at its deadline, unless it has ended by then. */
export async function upload(log: VideoLog, video: Video): Promise<void> {
  const reason = 'It was not published within an hour'
  const deadline = {
    key: deadlineKey(video),
    event: { type: 'Failed', data: { ...video, reason } },
    delayMs: deadlineMs,
  } as const
  await decide(log, topicOf(video.plan), stateOf(video), ({ status }) =>
    status ? [] : { events: [{ type: 'Uploaded', data: video }], schedule: [deadline] },
  )
}

/** Records the result of a step, unless the video has left the status `from` meanwhile. */
export async function advance(
  log: VideoLog,
  { id, plan }: Video,
  from: Status,
  to: Exclude<Status, 'Failed'>,
): Promise<void> {
  const video = { id, plan }
  const unschedule = to === 'Published' ? [{ key: deadlineKey(video) }] : []
  await decide(log, topicOf(plan), stateOf(video), ({ status }) =>
    status === from ? { events: [{ type: to, data: video }], unschedule } : [],
  )
}

/** Records that a step has failed for good, under the same condition. */
export async function fail(
  log: VideoLog,
  video: Video,
  from: Status,
  reason: string,
): Promise<void> {
  const unschedule = [{ key: deadlineKey(video) }]
  await decide(log, topicOf(video.plan), stateOf(video), ({ status }) =>
    status === from ? { events: [{ type: 'Failed', data: { ...video, reason } }], unschedule } : [],
  )
}

export async function load(log: VideoLog, id: string): Promise<State> {
  return (await fold(log, topics[0]!, stateOf({ id }))).state
}

function stateOf(video: Pick<Video, 'id'>) {
  return {
    in: topics,
    match: { tags: tagsOf(video) },
    initial: (): State => ({}),
    evolve: (state: State, { type, data }: VideoEvent): State =>
      type === 'Failed' ? { status: type, reason: data.reason } : { ...state, status: type },
  }
}

function deadlineKey({ id }: Video): string {
  return `deadline-${id}`
}
