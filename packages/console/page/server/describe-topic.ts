import type { TopicDescription } from './answers.js'
import { pathOf } from './path.js'
import { type RequestOptions, call, ignoring } from './request.js'

/** Resolves with undefined if there is no such topic. */
export function describeTopic(
  topic: string,
  options: RequestOptions,
): Promise<TopicDescription | undefined> {
  const described = call<TopicDescription>(pathOf(['v1', 'topics', topic]), options)
  return described.catch(ignoring('GOETHE_TOPIC_NOT_FOUND'))
}
