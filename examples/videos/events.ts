import type { BasicLogApi } from 'goethe/core'
import { withSchemas } from 'goethe/schemas'
import { z } from 'zod'

export const Video = z.object({
  id: z.string().regex(/^[\w-]{1,64}$/),
  plan: z.enum(['paid', 'free']),
})
export type Video = z.infer<typeof Video>

/** Each plan has its own topic, because a priority belongs to a consumer. */
export const topicOf = (plan: Video['plan']): string => `videos-${plan}`
export const topics: string[] = Video.shape.plan.options.map(topicOf)
export const tagsOf = ({ id }: Pick<Video, 'id'>): string[] => [`video:${id}`]

export function withEvents(log: BasicLogApi) {
  const step = { schema: Video, tags: tagsOf }
  return withSchemas(log, {
    Uploaded: step,
    Transcoded: step,
    Captioned: step,
    Published: step,
    Failed: { schema: Video.extend({ reason: z.string() }), tags: tagsOf },
    Removed: step,
  })
}

export type VideoLog = ReturnType<typeof withEvents>
