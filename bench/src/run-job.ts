import { fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { Job, JobResult } from './job'
import type { Sample } from './scenario'

const childPath = fileURLToPath(new URL('child.js', import.meta.url))

/**
 * Runs a job in its own process. Rejects with the error if the job fails. A job that pauses
 * continues when `pause` resolves.
 */
export function runJob(
  job: Job,
  profiles?: string,
  pause = () => Promise.resolve(),
  environment?: Record<string, string>,
): Promise<Sample[]> {
  return new Promise((resolve, reject) => {
    const child = fork(childPath, {
      execArgv: ['--expose-gc', ...profileFlags(job, profiles)],
      // JSON would turn a metric that is NaN into null.
      serialization: 'advanced',
      env: { ...process.env, ...environment },
    })
    let result: JobResult | undefined
    let paused: Promise<unknown> = Promise.resolve()
    child.on('message', (message) => {
      if (message === 'paused')
        paused = pause().then(() => child.connected && child.send('continue'))
      else result = message as JobResult
    })
    child.on('error', reject)
    child.on('exit', (code, signal) => {
      // A process that dies in a pause must not end the lap of another one.
      void paused.then(() => {
        if (result === undefined) reject(new Error(`Ended by ${signal ?? `exit code ${code}`}`))
        else if ('error' in result) reject(new Error(result.error))
        else resolve(result.samples)
      })
    })
    child.send(job)
  })
}

function profileFlags({ scenario, contestant }: Job, profiles: string | undefined): string[] {
  if (profiles === undefined || contestant === undefined) return []
  const name = `${scenario} ${contestant}`.replaceAll(/[^\w]+/g, '-')
  return ['--cpu-prof', `--cpu-prof-dir=${profiles}`, `--cpu-prof-name=${name}.cpuprofile`]
}
