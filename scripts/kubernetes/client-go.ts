// Builds an elector with client-go, from the sources in Debian 12: Kubernetes 1.20 with all its
// dependencies. Nothing else is downloaded. Later versions of Debian do not have the complete sources.
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { installDebian } from '../programs/install-debian.ts'
import { Skip, root, run } from '../support/run.ts'

const version = '1.20.2'
const electorSources = join(root, 'packages/cluster/tests-support/client-go')

/**
 * Builds the elector in a folder, and resolves with its path. Throws a Skip with the reason if that
 * is impossible.
 */
export async function buildElector(folder: string) {
  await installDebian(['golang-go'])
  const sources = join(folder, `kubernetes-${version}`)
  if (!existsSync(sources)) await unpackSources(folder, sources)
  addElector(sources)
  const elector = join(folder, 'client-go-elector')
  await goIn(sources)('go', ['build', '-trimpath', '-o', elector, './cmd/client-go-elector'])
  return elector
}

async function unpackSources(folder: string, sources: string) {
  const part = join(folder, 'part')
  rmSync(part, { recursive: true, force: true })
  mkdirSync(join(part, 'lists/partial'), { recursive: true })
  const list = join(part, 'sources.list')
  writeFileSync(list, await debianSources())
  const options = [`Dir::Etc::sourcelist=${list}`, 'Dir::Etc::sourceparts=-']
  const others = [`Dir::State::lists=${join(part, 'lists')}`, 'APT::Sandbox::User=root']
  const configured = [...options, ...others].flatMap((option) => ['--option', option])
  try {
    await run('apt-get', [...configured, 'update'])
    await run('apt-get', [...configured, 'source', '--download-only', 'kubernetes'], { cwd: part })
  } catch (cause) {
    throw new Skip('apt-get does not find the sources of Kubernetes', { cause })
  }
  const archive = readdirSync(part).find((name) => name.endsWith('.orig.tar.gz'))
  await run('tar', ['-xzf', join(part, String(archive)), '-C', part])
  const unpacked = join(part, `kubernetes-${version}`)
  if (!existsSync(join(unpacked, 'cmd/kube-apiserver'))) {
    throw new Skip(
      `Debian 12 has the sources of Kubernetes ${version}; here apt-get finds ${archive}`,
    )
  }
  renameSync(unpacked, sources)
  rmSync(part, { recursive: true })
}

/**
 * Returns the package sources of this machine, as lines that make apt-get fetch source packages.
 */
async function debianSources() {
  const format = '$(REPO_URI) $(RELEASE) $(COMPONENT)'
  const targets = await run('apt-get', ['indextargets', '--format', format, 'Created-By: Packages'])
  const lines = new Set(targets.trim().split('\n'))
  return [...lines].map((line) => `deb-src ${line}\n`).join('')
}

function addElector(sources: string) {
  const main = join(sources, 'cmd/client-go-elector')
  mkdirSync(main, { recursive: true })
  cpSync(join(electorSources, 'main.go'), join(main, 'main.go'))
  const library = join(sources, 'staging/src/k8s.io/client-go/tools/leaderelection')
  cpSync(join(electorSources, 'rounds.go'), join(library, 'rounds.go'))
}

/**
 * Returns a function that runs Go and its tools in the sources. Uses the layout from before Go
 * modules, for which these sources were written.
 */
function goIn(sources: string) {
  const path = join(sources, '_gopath')
  const cwd = join(path, 'src/k8s.io/kubernetes')
  if (!existsSync(cwd)) {
    mkdirSync(dirname(cwd), { recursive: true })
    symlinkSync(sources, cwd)
  }
  const env = { ...process.env, CGO_ENABLED: '0', GO111MODULE: 'off', GOPATH: path, PWD: cwd }
  return (command: string, args: string[]) => run(command, args, { cwd, env })
}
