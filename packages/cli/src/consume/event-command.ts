/** Runs the shell command of `goethe consume --exec` for one event, and tells how it ended. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Delivery } from '@goethe/core'
import { onAbort } from '@goethe/core/internal/api'
import { onOneLine } from '../output/payload.js'
import type { ProcessGroups } from './process-groups.js'
import type { Environment, Shell } from '../shell.js'
import { stopChild } from './stop-child.js'

interface CommandContext {
  readonly environment: Environment
  readonly groups: ProcessGroups | undefined
  /** Stops the command with SIGTERM, and after `killAfterMs` with SIGKILL. */
  readonly signal: AbortSignal
  readonly killAfterMs: number
}

interface CommandFailure {
  readonly message: string
  readonly code?: number
  readonly signal: string | null | undefined
}

/** A shell exits with 128 plus the number of the signal that ended its child. Windows has a code for Ctrl-C. */
const signalOfCode: Record<number, string> = {
  130: 'SIGINT',
  141: 'SIGPIPE',
  143: 'SIGTERM',
  0xc000013a: 'SIGINT',
}

/** A terminal or a service manager may signal a command this long before this process. */
const signalDelayMs = 1000

/**
 * Runs a shell command for an event. The command gets the payload on standard input, and the
 * event's other fields in its environment. Resolves with undefined if the command
 * succeeds, and otherwise with how it ended. With `groups`, it gets its own process group, which
 * Ctrl-C does not reach.
 */
export async function runForEvent(
  command: string,
  { event, attempt }: Delivery,
  { environment, groups, signal: stop, killAfterMs }: CommandContext,
): Promise<CommandFailure | undefined> {
  if (stop.aborted) return { message: 'the command was not started', signal: undefined }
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
  let stopped: Promise<void> | undefined
  const stopListening = onAbort(stop, () => {
    stopped = stopChild(child, groups !== undefined, killAfterMs)
  })
  const closed = once(child, 'close').finally(stopListening)
  const [code, signal] = (await closed) as [number | null, string | null]
  await stopped
  if (code === 0) return undefined
  if (code === null) return { message: `the command was ended by ${signal}`, signal }
  return { message: `the command ended with exit code ${code}`, code, signal: signalOfCode[code] }
}

/** Whether a command has failed for a reason that ends this process too. */
export async function isByEnding(
  failure: CommandFailure,
  { output, signal }: Shell,
): Promise<boolean> {
  // Only a write shows whether the reader of the shared output has exited.
  if (failure.signal === 'SIGPIPE') return !(await output.deliver('\n'))
  if (failure.signal !== 'SIGINT' && failure.signal !== 'SIGTERM') return false
  return sleep(signalDelayMs, false, { signal }).catch(() => true)
}
