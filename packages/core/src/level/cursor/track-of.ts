import type { CursorTopics } from '../../contract/arguments/cursor-topics.js'
import { LogTrack } from './log-track.js'
import { TopicTrack } from './topic-track.js'
import type { Track, TrackContext } from './track.js'

export function trackOf(context: TrackContext, { selector }: CursorTopics): Track {
  return selector.type === 'topic'
    ? new TopicTrack(context, selector.topic)
    : new LogTrack(context, selector)
}
