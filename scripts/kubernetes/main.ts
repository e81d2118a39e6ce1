// `npm run kubernetes`: tests the code that talks to Kubernetes with a real API server.
//
//     npm run kubernetes                   installs the server once, and runs the tests
//     npm run kubernetes -- --serve        starts it, prints how to connect, and waits for Ctrl-C
//     npm run kubernetes -- --client-go    also builds the elector of client-go, and compares with it
//     npm run kubernetes -- --cache DIR    keeps that elector and its sources in this folder
import { mkdtempSync, rmSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { installCondaProgram } from '../programs/conda-programs.ts'
import { installDebian } from '../programs/install-debian.ts'
import { fetchKubernetesTools } from '../programs/kubernetes-tools.ts'
import { buildElector } from './client-go.ts'
import { ControlPlane } from './control-plane.ts'
import { runTool } from '../support/run.ts'
import { setUp } from '../build/set-up.ts'
import { step } from '../support/step.ts'

const cacheDefault = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'goethe')
const options = {
  serve: { type: 'boolean', default: false },
  'client-go': { type: 'boolean', default: false },
  cache: { type: 'string', default: join(cacheDefault, 'kubernetes') },
} as const
const { serve, cache, 'client-go': withClientGo } = parseArgs({ options }).values

let programs: { apiServer: string; controllers: string } | undefined
let elector: string | undefined
const reports = [
  ...(await setUp()),
  await step('kubernetes', 'Installing Kubernetes', async () => {
    await installDebian(['etcd-server', 'openssl'])
    await fetchKubernetesTools()
    programs = {
      apiServer: await installCondaProgram('kube-apiserver'),
      controllers: await installCondaProgram('kube-controller-manager'),
    }
    return programs.apiServer
  }),
]
if (withClientGo) {
  const build = async () => (elector = await buildElector(cache))
  reports.push(await step('client-go', 'Building the elector of client-go', build))
}
if (programs === undefined || reports.some(({ result }) => result !== 'ok')) process.exit(1)

const folder = mkdtempSync(join(tmpdir(), 'goethe-kubernetes-'))
const plane = await ControlPlane.start(programs, folder)
const variables = {
  GOETHE_TEST_KUBECONFIG: plane.kubeconfig,
  ...(elector !== undefined && { GOETHE_TEST_CLIENT_GO: elector }),
}
try {
  if (serve) {
    for (const [name, value] of Object.entries(variables)) console.log(`export ${name}=${value}`)
    await new Promise((resolve) => {
      for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, resolve)
    })
  } else {
    const files = ['kubernetes/', 'coordinator/lease-', 'discovery/kubernetes-']
    const paths = files.map((path) => `packages/cluster/src/${path}`)
    const deployed = ['tests/deploy/installations', 'tests/deploy/dead-connections']
    const args = ['run', '--reporter=verbose', ...paths, ...deployed]
    const env = { ...process.env, ...variables }
    await runTool('vitest/vitest.mjs', args, { env, loud: true }).catch(() => {
      process.exitCode = 1
    })
  }
} finally {
  await plane.stop()
  rmSync(folder, { recursive: true })
}
