/** Tells a caller that its request has probably not done what it meant. */
import type { FastifyReply } from 'fastify'
import { warnOnce } from '@goethe/core/internal/warnings'

/** The field of a JSON answer. */
export interface Warnings {
  warnings?: string[]
}

export const warningsProperty = {
  warnings: {
    type: 'array',
    items: { type: 'string' },
    description: 'Missing unless the request has probably not done what its sender meant',
  },
}

/**
 * Puts the warnings into the header Goethe-Warning, because not every answer is a JSON object. Returns them as the field
 * for those that are. It leaves out the warnings that the server silences.
 */
export function warnCaller(reply: FastifyReply, ...texts: (string | undefined)[]): Warnings {
  if (texts.every((text) => text === undefined)) return {}
  const warnings: string[] = []
  const note = warnOnce((text) => warnings.push(text))
  for (const text of texts) if (text !== undefined) note(text)
  if (warnings.length === 0) return {}
  // A header takes only ASCII, but the names in a warning may have any characters.
  void reply.header(
    'goethe-warning',
    warnings.map((text) => text.replaceAll(/[^ -~]/g, '?')),
  )
  return { warnings }
}
