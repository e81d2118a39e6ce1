import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Delivery } from '@goethe/core'
import { onOneLine } from './output/json-line.js'
import type { ProcessGroups } from './process-groups.js'
import type { Environment } from './shell.js'

interface CommandFailure {
  readonly message: string
  readonly isBySignal: boolean
}

/**
 * Runs a shell command for an event. The command gets the payload on standard input, and the
 * event's other fields in its environment. Resolves with undefined if the command
 * succeeds, and otherwise with how it ended. With `groups`, it gets its own process group, which
 * Ctrl-C does not reach.
 */
export async function runForEvent(
  command: string,
  { event, attempt }: Delivery,
  environment: Environment,
  groups: ProcessGroups | undefined,
): Promise<CommandFailure | undefined> {
  const child = spawn(command, {
    shell: true,
    detached: groups !== undefined,
    stdio: ['pipe', 'inherit', 'inherit'],
    env: {
      ...environment,
      GOETHE_EVENT_ID: String(event.id),
      GOETHE_EVENT_TIME: event.time.toISOString(),
      GOETHE_TOPIC: event.topic,
      GOETHE_SEQUENCE: String(event.sequence),
      GOETHE_ATTEMPT: String(attempt),
      // Empty for an event without them, because the environment may have those of another event.
      GOETHE_EVENT_TYPE: event.type ?? '',
      GOETHE_EVENT_TAGS: event.tags.join('\n'),
      GOETHE_EVENT_METADATA: onOneLine(event.attributes?.metadataJson ?? ''),
    },
  })
  groups?.add(child)
  // A command may exit without reading all of its input.
  child.stdin?.on('error', () => undefined)
  child.stdin?.end(event.payload)
  const [code, signal] = (await once(child, 'close')) as [number | null, string | null]
  if (code === 0) return undefined
  if (code === null) return { message: `the command was ended by ${signal}`, isBySignal: true }
  // A shell exits with 128 plus the number of the signal that ended its child.
  return { message: `the command ended with exit code ${code}`, isBySignal: code > 128 }
}
