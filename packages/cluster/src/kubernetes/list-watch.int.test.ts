import { describe, expect, it } from 'vitest'
import type { Clock, GoetheError } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { FakeApiServer } from '../../tests-support/fake-api-server.js'
import { KubernetesClient } from './kubernetes-client.js'
import { listWatch } from './list-watch.js'
import { leases } from './resource.js'

const namespace = 'poets'

/** Follows the Leases of a server, and records what it reports. */
class Follower {
  readonly client: KubernetesClient
  readonly stop: () => void
  readonly problems: GoetheError[] = []
  names: string[] = []
  #heard: (() => void)[] = []

  constructor(server: FakeApiServer, clock?: Clock) {
    this.client = KubernetesClient.open(
      { server: server.url, namespace, readCredentials: async () => ({}) },
      clock && { clock },
    )
    this.stop = listWatch(
      this.client,
      leases,
      {},
      {
        onObjects: (objects) => {
          this.names = objects.map(({ metadata }) => metadata.name).sort()
          this.#wake()
        },
        onProblem: (error) => {
          this.problems.push(error)
          this.#wake()
        },
      },
    )
  }

  /** Resolves when the condition is true. It is checked after each report. */
  async until(holds: () => boolean): Promise<void> {
    while (!holds()) await new Promise<void>((resolve) => this.#heard.push(resolve))
  }

  async knows(...names: string[]): Promise<void> {
    await this.until(() => this.names.join() === names.join())
  }

  #wake(): void {
    for (const resolve of this.#heard.splice(0)) resolve()
  }
}

const put = (server: FakeApiServer, name: string): void => {
  server.put('leases', namespace, name, {})
}

describe('listWatch', () => {
  it('reports existing, new and deleted objects', async () => {
    await using server = await FakeApiServer.start()
    put(server, 'a')
    const watching = server.nextRequest('watch leases')
    const follower = new Follower(server)
    await follower.knows('a')
    put(server, 'b')
    await follower.knows('a', 'b')
    await watching
    server.put('leases', namespace, 'a')
    await follower.knows('b')
    expect(follower.problems).toEqual([])
    await follower.client.close()
  })

  it('lists again if its version has expired', async () => {
    await using server = await FakeApiServer.start()
    const watching = server.nextRequest('watch leases')
    const follower = new Follower(server)
    await watching
    const listed = server.nextRequest('list leases')
    server.expireWatches()
    await listed
    put(server, 'a')
    await follower.knows('a')
    expect(follower.problems).toEqual([])
    await follower.client.close()
  })

  it('lists again if the server no longer has the history', async () => {
    await using server = await FakeApiServer.start()
    const watching = server.nextRequest('watch leases')
    const follower = new Follower(server)
    await watching
    await server.stop()
    put(server, 'a')
    server.compact()
    await server.listen()
    await follower.knows('a')
    expect(server.requests).toContain('watch leases')
    await follower.client.close()
  })

  it('aborts a watch that gets not even bookmarks', async () => {
    await using server = await FakeApiServer.start()
    const clock = manualClock()
    const watching = server.nextRequest('watch leases')
    const follower = new Follower(server, clock)
    await watching
    await expect.poll(() => server.watchers).toBe(1)
    put(server, 'a')
    await follower.knows('a')
    // Simulates a server that has lost data: it does not know the version of the watch, and sends
    // nothing.
    const listed = server.nextRequest('list leases')
    clock.advance(90_000)
    await endPause(clock)
    await listed
    expect(follower.problems).toEqual([])
    await follower.client.close()
  })

  it('does not abort a watch that gets something every minute', async () => {
    await using server = await FakeApiServer.start()
    const clock = manualClock()
    const follower = new Follower(server, clock)
    await expect.poll(() => server.watchers).toBe(1)
    for (let minutes = 0; minutes < 4; minutes++) {
      server.bookmark()
      put(server, `lease-${minutes}`)
      await follower.until(() => follower.names.length === minutes + 1)
      clock.advance(60_000)
    }
    expect(server.requests).toEqual(['list leases', 'watch leases'])
    await follower.client.close()
  })

  it('continues after the store was restored from an older backup', async () => {
    await using server = await FakeApiServer.start()
    put(server, 'a')
    put(server, 'b')
    const watching = server.nextRequest('watch leases')
    const follower = new Follower(server)
    await watching
    server.restoreBackup(50)
    const again = server.nextRequest('watch leases')
    server.endWatches()
    await again
    put(server, 'c')
    await follower.knows('a', 'b', 'c')
    expect(follower.problems).toEqual([])
    await follower.client.close()
  })

  it('continues after a slow restart of the server', async () => {
    await using server = await FakeApiServer.start()
    const watching = server.nextRequest('watch leases')
    const follower = new Follower(server)
    await watching
    const drained = server.drain()
    put(server, 'a')
    await follower.knows('a')
    server.endWatches()
    await drained
    await follower.until(() => follower.problems.length > 0)
    await server.listen()
    put(server, 'b')
    await follower.knows('a', 'b')
    expect(follower.problems[0]).toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
    await follower.client.close()
  })

  it('lists again after a line that is not an event', async () => {
    await using server = await FakeApiServer.start()
    const follower = new Follower(server)
    await expect.poll(() => server.watchers).toBe(1)
    const listed = server.nextRequest('list leases')
    server.garble()
    await listed
    expect(follower.problems[0]?.message).toMatch(/^The watch broke off: /)
    await follower.client.close()
  })

  it('reports a missing permission, and continues once it is granted', async () => {
    await using server = await FakeApiServer.start()
    server.forbidden.add('watch leases')
    const follower = new Follower(server)
    await follower.until(() => follower.problems.length > 0)
    expect(follower.problems[0]).toMatchObject({
      code: 'GOETHE_FORBIDDEN',
      message: expect.stringContaining('resources: ["leases"], verbs: ["watch"]') as string,
    })
    server.forbidden.clear()
    put(server, 'a')
    await follower.knows('a')
    await follower.client.close()
  })

  it.each(['list leases', 'watch leases'])('has a timeout for the answer to %s', async (what) => {
    await using server = await FakeApiServer.start()
    server.silent = what
    const clock = manualClock()
    const asked = server.nextRequest(what)
    const follower = new Follower(server, clock)
    await asked
    clock.advance(5000)
    await follower.until(() => follower.problems.length > 0)
    expect(follower.problems[0]).toMatchObject({
      code: 'GOETHE_UNAVAILABLE',
      message: `The API server at ${server.url} gave no answer in 5000 ms; check its health and the network`,
    })
    server.silent = false
    put(server, 'a')
    await endPause(clock)
    await follower.knows('a')
    await follower.client.close()
  })

  it('sends no more requests after it was stopped', async () => {
    await using server = await FakeApiServer.start()
    const follower = new Follower(server)
    await expect.poll(() => server.watchers).toBe(1)
    follower.stop()
    await expect.poll(() => server.watchers).toBe(0)
    expect(server.requests).toEqual(['list leases', 'watch leases'])
    await follower.client.close()
  })
})

/**
 * Ends the pause after a failed attempt. The pause begins without I/O, and the next request begins
 * after the clock has stopped again, so that request cannot time out.
 */
async function endPause(clock: ManualClock): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve))
  clock.advance(1000)
}
