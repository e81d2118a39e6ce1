import type { BasicLogApi } from 'goethe/core'
import { withSchemas } from 'goethe/schemas'
import { z } from 'zod'

export const Video = z.object({
  id: z.string().regex(/^[\w-]{1,64}$/),
  plan: z.enum(['paid', 'free']),
})
export type Video = z.infer<typeof Video>

/** Each plan has its own queue for captions, because a priority belongs to a consumer. */
export const queueOf = (plan: Video['plan']): string => `videos-${plan}`
export const tagsOf = ({ id }: Video): string[] => [`video:${id}`]

export function withEvents(log: BasicLogApi) {
  const event = { schema: Video, tags: tagsOf }
  return withSchemas(log, { Transcoded: event, Captioned: event })
}

export type VideoLog = ReturnType<typeof withEvents>
