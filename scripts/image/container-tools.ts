import { createHash } from 'node:crypto'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { run } from '../support/run.ts'
import { cacheFolder } from '../support/unless-done.ts'

/** Runs buildah and podman with their own images and containers in the cache folder. */
export class ContainerTools {
  folder = join(cacheFolder, 'images')
  // podman accepts at most 50 characters for this path. Each clone of the repository has its own.
  #state = join(
    tmpdir(),
    `goethe-${createHash('sha256').update(this.folder).digest('hex').slice(0, 8)}`,
  )
  #store = ['--root', join(this.folder, 'store'), '--runroot', this.#state]

  async buildah(...args: string[]) {
    return (await run('buildah', [...this.#store, ...args])).trim()
  }

  async podman(...args: string[]) {
    const options = ['--cgroup-manager', 'cgroupfs', '--runtime', 'runc']
    return (await run('podman', [...this.#store, ...options, ...args])).trim()
  }

  hasImage(image: string) {
    return this.buildah('inspect', '--type', 'image', image).then(
      () => true,
      () => false,
    )
  }
}
