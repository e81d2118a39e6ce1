import type { ContainerTools } from './container-tools.ts'

/** A container that has not stopped after this time is killed. */
const stopTimeoutSeconds = 60

/** The exit code of a container that was killed after the timeout. */
const killed = 137

/**
 * Runs a server from the image, without a network. Throws unless the server becomes healthy and
 * stops on request, even while it starts.
 */
export async function tryImage(tools: ContainerTools, image: string) {
  const running = await start(tools, image)
  try {
    await untilHealthy(tools, running)
    await stop(tools, running)
  } finally {
    await tools.podman('rm', '--force', '--volumes', running)
  }
  const starting = await start(tools, image)
  try {
    await stop(tools, starting)
  } finally {
    await tools.podman('rm', '--force', '--volumes', starting)
  }
  return 'it becomes healthy, and stops on request, even while it starts'
}

function start(tools: ContainerTools, image: string) {
  // Podman's default limits may exceed those of this machine, and its periodic health checks need
  // systemd.
  const limits = ['--ulimit', 'nofile=10000:10000', '--ulimit', 'nproc=8192:8192']
  const options = ['--detach', '--read-only', '--network', 'none', '--health-interval', 'disable']
  return tools.podman('run', ...options, ...limits, '--env', 'GOETHE_INSECURE=true', image)
}

async function untilHealthy(tools: ContainerTools, container: string) {
  const deadline = Date.now() + 120_000
  for (;;) {
    const problem = await tools.podman('healthcheck', 'run', container).then(
      () => undefined,
      (error) => error,
    )
    if (problem === undefined) return
    const isRunning = await tools.podman('inspect', '--format', '{{.State.Running}}', container)
    if (isRunning !== 'true' || Date.now() > deadline) {
      throw new Error(`The server is not healthy\n${await tools.podman('logs', container)}`, {
        cause: problem,
      })
    }
  }
}

async function stop(tools: ContainerTools, container: string) {
  await tools.podman('stop', '--time', String(stopTimeoutSeconds), container)
  const code = await tools.podman('inspect', '--format', '{{.State.ExitCode}}', container)
  if (Number(code) === killed) throw new Error('The server did not stop when it was told to')
}
