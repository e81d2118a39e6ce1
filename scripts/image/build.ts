import { cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fetchPackage } from '../programs/fetch-package.mjs'
import { fetchNode } from '../programs/fetch-node.ts'
import { root, run } from '../support/run.ts'
import { cacheFolder } from '../support/unless-done.ts'
import type { ContainerTools } from './container-tools.ts'

const debianBase = 'debian:bookworm-slim'
const nodeBase = 'node:26-bookworm-slim'

const npm = {
  version: '11.21.3',
  integrity:
    'sha512-5Cf+jE+XctbhH/zjOOqXC+ity7eec/Tkk4Ql38tf6w+1htp2wYPHmE4c1R1Es3DY227Ac14+SLrlYJwkBicbTg==',
}

/**
 * Builds the image of the Dockerfile, and resolves with its size.
 *
 * @param image its name
 */
export async function buildImage(tools: ContainerTools, image: string) {
  if (!(await tools.hasImage(nodeBase))) await makeBases(tools)
  // npm in the build uses the certificate authorities of this machine. They do not get into the
  // image.
  const npmrc = join(tools.folder, 'npmrc')
  const authorities = process.env.NODE_EXTRA_CA_CERTS
  writeFileSync(npmrc, authorities === undefined ? '' : `cafile=${authorities}\n`)
  const volumes = ['/etc/ssl/certs:/etc/ssl/certs:ro', `${npmrc}:/root/.npmrc:ro`]
  // Images in the OCI format cannot have a health check.
  const options = ['--isolation', 'chroot', '--format', 'docker', '--pull-never', '--layers']
  const mounted = volumes.flatMap((volume) => ['--volume', volume])
  await tools.buildah('build', ...options, ...mounted, '--tag', image, root)
  const size = await tools.podman('image', 'inspect', '--format', '{{.Size}}', image)
  return `${Math.round(Number(size) / 1e6)} MB`
}

/** Creates the base images of the Dockerfile with the parts that it needs: Debian, Node.js and npm. */
async function makeBases(tools: ContainerTools) {
  const system = join(tools.folder, 'system')
  await removeSystem(system)
  mkdirSync(tools.folder, { recursive: true })
  await run('debootstrap', ['--variant=minbase', 'bookworm', system])
  for (const path of ['var/cache/apt', 'var/lib/apt/lists', 'usr/share/doc', 'usr/share/man']) {
    rmSync(join(system, path), { recursive: true })
    mkdirSync(join(system, path))
  }
  rmSync(join(system, 'usr/share/locale'), { recursive: true })
  await commit(tools, system, debianBase)

  // Only the base with Node.js has this library, so the test notices if the Dockerfile leaves it out.
  await run('chroot', [system, 'sh', '-c', 'apt-get update && apt-get install --yes libatomic1'])
  const node = await fetchNode(`linux-${process.arch}`)
  cpSync(node, join(system, 'usr/local/bin/node'))
  cpSync(join(node, '../../LICENSE'), join(system, 'usr/local/LICENSE'))
  const npmFolder = join(cacheFolder, `npm-${npm.version}`)
  await fetchPackage(npmFolder, `npm@${npm.version}`, npm.integrity)
  cpSync(npmFolder, join(system, 'usr/local/lib/node_modules/npm'), { recursive: true })
  for (const name of ['npm', 'npx']) {
    const program = `../lib/node_modules/npm/bin/${name}-cli.js`
    symlinkSync(program, join(system, 'usr/local/bin', name))
  }
  await commit(tools, system, nodeBase)
  await removeSystem(system)
}

/**
 * Removes the folder of a system, but does not enter `/proc`, which an interrupted debootstrap
 * leaves mounted there.
 */
async function removeSystem(system: string) {
  await run('rm', ['--recursive', '--force', '--one-file-system', system])
}

/**
 * @param system the root directory of the image
 * @param image its name
 */
async function commit(tools: ContainerTools, system: string, image: string) {
  const container = await tools.buildah('from', 'scratch')
  await tools.buildah('copy', '--quiet', container, system, '/')
  const path = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'
  await tools.buildah('config', '--env', path, container)
  await tools.buildah('commit', '--quiet', '--rm', container, image)
}
