/** Runs the `credential_process` of a profile. The SDK would wait for it for ever, and keep this process alive. */
import { type ExecOptions, exec } from 'node:child_process'
import type { Socket } from 'node:net'
import { externalDataInterceptor } from '@smithy/core/config'

/** The program may ask a person for a fingerprint. */
const runMsMax = 60_000

/** Affects only the copy of the SDK that the build has for itself. */
export function limitCredentialProcesses(): void {
  externalDataInterceptor.interceptToken('exec', run)
}

function run(
  command: string,
  given: Pick<ExecOptions, 'windowsHide'>,
  done: (error: Error | null, output: { stdout: string }) => void,
): void {
  const options = {
    ...given,
    signal: AbortSignal.timeout(runMsMax),
    killSignal: 'SIGKILL',
  } as const
  const child = exec(command, options, (error, stdout) => done(error, { stdout }))
  child.stdin?.end()
  child.unref()
  for (const pipe of [child.stdout, child.stderr]) (pipe as Socket | null)?.unref()
}
