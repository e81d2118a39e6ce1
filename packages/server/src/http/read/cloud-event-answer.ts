/** Answers with one CloudEvent, in the structured or the binary mode. */
import { GoetheError, type LogEvent } from '@goethe/core'
import {
  cloudEventOf,
  cloudEventType,
  headersOfAttributes,
  jsonOfCloudEvent,
  withBytes,
} from '@goethe/extensions/cloudevents'
import type { FastifyReply } from 'fastify'

type CloudEventMode = 'structured' | 'binary'

export function sendCloudEvent(
  reply: FastifyReply,
  event: LogEvent | undefined,
  mode: CloudEventMode,
): FastifyReply {
  if (event === undefined) {
    throw new GoetheError('GOETHE_EVENT_NOT_FOUND', 'There is no event at this position')
  }
  const cloudEvent = cloudEventOf(event)
  if (mode === 'structured') {
    return reply.type(`${cloudEventType}; charset=utf-8`).send(`${jsonOfCloudEvent(cloudEvent)}\n`)
  }
  const { attributes, bytes } = withBytes(cloudEvent)
  return reply
    .headers({
      ...headersOfAttributes(attributes),
      // A browser must not run a payload that is a web page as a page of this server.
      'content-security-policy': "sandbox; default-src 'none'",
      'x-content-type-options': 'nosniff',
    })
    .send(Buffer.from(bytes))
}
