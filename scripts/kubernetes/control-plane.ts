// etcd, an API server and the Kubernetes controllers, in processes on this machine. There are no
// nodes, so objects are real, but pods never run.
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs'
import { request } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { freePorts } from '../support/free-ports.ts'
import { makeCertificates } from './certificates.ts'

/** The namespace that the kubeconfig names. */
const namespace = 'goethe'

/** How long each process may take to start, in milliseconds. */
const startMsMax = 120_000

export class ControlPlane {
  #programs
  #folder
  #ports: { etcd: number; etcdPeer: number; api: number }
  #processes = new Map<string, ChildProcess>()

  constructor(
    programs: { apiServer: string; controllers: string },
    folder: string,
    [etcd, etcdPeer, api]: [number, number, number],
  ) {
    this.#programs = programs
    this.#folder = folder
    this.#ports = { etcd, etcdPeer, api }
  }

  /**
   * Starts all processes, and resolves once the namespace has its default service account.
   *
   * @param folder for data, certificates and logs
   */
  static async start(programs: { apiServer: string; controllers: string }, folder: string) {
    mkdirSync(folder, { recursive: true })
    const plane = new ControlPlane(programs, folder, await freePorts())
    await makeCertificates(folder)
    plane.#writeKubeconfig()
    try {
      await plane.#startEtcd()
      await plane.#startApiServer()
      plane.#startControllers()
      await plane.#ask('/api/v1/namespaces', { metadata: { name: namespace } })
      const accounts = `/api/v1/namespaces/${namespace}/serviceaccounts`
      await plane.#until(() => plane.#ask(`${accounts}/default`))
    } catch (error) {
      await plane.stop()
      throw error
    }
    return plane
  }

  /** The path of an administrator's kubeconfig. */
  get kubeconfig() {
    return this.#path('kubeconfig')
  }

  /**
   * Starts etcd, and writes some revisions before the API server starts, so that the history is
   * older than the API server, as in a real cluster.
   */
  async #startEtcd() {
    const { etcd, etcdPeer } = this.#ports
    const url = `http://127.0.0.1:${etcd}`
    const peerUrl = `http://127.0.0.1:${etcdPeer}`
    this.#start('etcd', 'etcd', [
      ['--data-dir', this.#path('etcd'), '--logger', 'zap'],
      ['--listen-client-urls', url, '--advertise-client-urls', url],
      ['--listen-peer-urls', peerUrl, '--initial-advertise-peer-urls', peerUrl],
      ['--initial-cluster', `default=${peerUrl}`],
    ])
    const written = JSON.stringify({ key: btoa('past') })
    await this.#until(async () => {
      for (let version = 0; version < 10; version++) {
        await fetch(`${url}/v3/kv/put`, { method: 'POST', body: written })
      }
    })
  }

  /** Starts the API server, and resolves once it is ready. */
  async #startApiServer() {
    const { etcd, api } = this.#ports
    this.#start('kube-apiserver', this.#programs.apiServer, [
      ['--etcd-servers', `http://127.0.0.1:${etcd}`],
      ['--bind-address', '127.0.0.1', '--secure-port', `${api}`],
      ['--advertise-address', '127.0.0.1'],
      ['--endpoint-reconciler-type', 'none', '--service-cluster-ip-range', '10.0.0.0/24'],
      ['--authorization-mode', 'RBAC', '--allow-privileged'],
      ['--client-ca-file', this.#path('ca.crt')],
      [
        '--tls-cert-file',
        this.#path('server.crt'),
        '--tls-private-key-file',
        this.#path('server.key'),
      ],
      ['--service-account-issuer', 'https://kubernetes.default.svc'],
      ['--service-account-key-file', this.#path('server.key')],
      ['--service-account-signing-key-file', this.#path('server.key')],
    ])
    await this.#until(() => this.#ask('/readyz'))
  }

  #startControllers() {
    this.#start('kube-controller-manager', this.#programs.controllers, [
      ['--kubeconfig', this.kubeconfig, '--leader-elect=false'],
      ['--bind-address', '127.0.0.1', '--secure-port', '0'],
      ['--root-ca-file', this.#path('ca.crt')],
      ['--service-account-private-key-file', this.#path('server.key')],
    ])
  }

  async stop() {
    for (const child of [...this.#processes.values()].reverse()) {
      if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) continue
      const ended = once(child, 'exit')
      child.kill('SIGKILL')
      await ended
    }
  }

  #start(name: string, program: string, args: string[][]) {
    const log = openSync(this.#path(`${name}.log`), 'a')
    const child = spawn(program, args.flat(), { stdio: ['ignore', log, log] })
    child.on('error', () => undefined)
    this.#processes.set(name, child)
  }

  async #until(attempt: () => Promise<unknown>) {
    const endMs = performance.now() + startMsMax
    for (;;) {
      try {
        return await attempt()
      } catch (error) {
        for (const [name, { exitCode, pid }] of this.#processes) {
          if (pid !== undefined && exitCode === null) continue
          const log = readFileSync(this.#path(`${name}.log`), 'utf8')
          throw new Error(`${name} has ended:\n${log.slice(-2000)}`, { cause: error })
        }
        if (performance.now() > endMs) throw error
        await pause(500)
      }
    }
  }

  /** Sends a request to the API server as the administrator. Creates `object` if it is given. */
  async #ask(path: string, object?: object) {
    const [ca, cert, key] = ['ca.crt', 'admin.crt', 'admin.key'].map((name) =>
      readFileSync(this.#path(name)),
    )
    const asked = request({
      ...{ host: '127.0.0.1', port: this.#ports.api, path, ca, cert, key },
      method: object === undefined ? 'GET' : 'POST',
      headers: { 'content-type': 'application/json' },
    })
    asked.end(JSON.stringify(object))
    const [answer] = await once(asked, 'response')
    const said = await text(answer)
    if (answer.statusCode >= 300) throw new Error(`${path}: ${answer.statusCode} ${said}`)
  }

  #writeKubeconfig() {
    const kubeconfig = {
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'here',
      clusters: [
        {
          name: 'here',
          cluster: {
            server: `https://127.0.0.1:${this.#ports.api}`,
            'certificate-authority': this.#path('ca.crt'),
          },
        },
      ],
      users: [
        {
          name: 'admin',
          user: {
            'client-certificate': this.#path('admin.crt'),
            'client-key': this.#path('admin.key'),
          },
        },
      ],
      contexts: [{ name: 'here', context: { cluster: 'here', user: 'admin', namespace } }],
    }
    writeFileSync(this.kubeconfig, JSON.stringify(kubeconfig))
  }

  #path(name: string) {
    return join(this.#folder, name)
  }
}
