import type { TopicDescription } from '../server/answers.js'
import { describeTopic } from '../server/describe-topic.js'
import { may } from '../server/rights.js'
import { type Answer, useAnswer } from './use-answer.js'

/** The result is null if there is no such topic. There is none if the user may not read it. */
export function useDescription(topic: string, everyMs = 5000): Answer<TopicDescription | null> {
  return useAnswer(may('read', topic) ? topic : undefined, {
    load: async (_key, options) => (await describeTopic(topic, options)) ?? null,
    everyMs,
  })
}
