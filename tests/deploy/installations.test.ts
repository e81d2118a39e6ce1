import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { kubernetesTools } from '../../scripts/programs/kubernetes-tools.ts'
import { run } from '../../scripts/support/run.ts'
import { Installation } from './installation.js'
import { role } from './kubernetes-cluster.js'
import { objectsIn, problemsOf } from './objects.js'

const tools = kubernetesTools()
const folder = (path: string): string =>
  fileURLToPath(new URL(`../../deploy/${path}`, import.meta.url))
const chart = folder('helm/goethe')

const kustomized = (name: string): Promise<string> =>
  run(tools!.kubectl, ['kustomize', folder(`kubernetes/${name}`)])
const charted = (release: string, ...args: string[]): Promise<string> =>
  run(tools!.helm, ['template', release, chart, '--namespace', 'weimar', ...args])
const insecure = ['--set', 'insecure=true']
const valuesOf = (name: string): string[] => ['--values', join(chart, `ci/${name}-values.yaml`)]

const ways: [string, () => Promise<string>][] = [
  ['the manifests to try it', () => kustomized('overlays/trial')],
  ['the manifests for production', () => kustomized('overlays/production')],
  ['the chart to try it', () => charted('goethe', ...valuesOf('trial'))],
  ['the chart for production', () => charted('goethe', ...valuesOf('production'))],
  ['the chart with all that is optional', () => charted('goethe', ...valuesOf('full'))],
]

describe.skipIf(tools === undefined).each(ways)('%s (CI fetches kubectl and helm)', (_, render) => {
  let installed: Installation

  beforeAll(async () => {
    installed = new Installation(objectsIn(await render()))
  })

  test('all objects are valid for Kubernetes, and have no unknown fields', () => {
    expect(problemsOf(installed.objects)).toEqual([])
  })

  test('the server is configured as a member of a cluster', () => {
    const { config } = installed
    const { replicas } = installed.the('StatefulSet').spec!
    expect(config.cluster).toMatchObject({
      mode: 'kubernetes',
      member: 'goethe-0',
      address: expect.stringMatching(
        /^goethe-0\.goethe(-members\.weimar\.svc|\.example\.org):1337$/,
      ) as string,
      minInSync: Math.floor(replicas! / 2) + 1,
      peerHost: '0.0.0.0',
    })
    expect(installed.container.ports).toEqual([
      { name: 'grpc', containerPort: config.grpc.port },
      { name: 'http', containerPort: config.http.port },
      { name: 'peer', containerPort: config.cluster.peerPort },
    ])
  })

  test('a server without TLS accepts the short name of its Service', () => {
    const { http, tls } = installed.config
    expect(http.allowedHosts).toEqual(tls.cert === undefined ? ['goethe.weimar'] : [])
  })

  test('the server finds all files in its settings, and its disk', () => {
    const { cluster, tls, data } = installed.config
    const { secretFile, tlsCa, tlsCert, tlsKey } = cluster
    expect(installed.secretAt(secretFile!)).toEqual({ name: 'goethe-members', key: 'secret' })
    const files = [tls.cert, tls.key, tlsCa, tlsCert, tlsKey].filter((path) => path !== undefined)
    expect(files.map((path) => installed.secretAt(path)?.key)).toEqual(
      files.length === 0 ? [] : ['tls.crt', 'tls.key', 'ca.crt', 'tls.crt', 'tls.key'],
    )
    expect(installed.claimAt(data)).toBe('data')
  })

  test('members find each other through a Service, even while they are not ready', () => {
    const { service, peerPort } = installed.config.cluster
    const set = installed.the('StatefulSet')
    const members = installed.all('Service').find(({ metadata }) => metadata.name === service)
    expect(set.spec!.serviceName).toBe(service)
    expect(members?.spec).toMatchObject({ clusterIP: 'None', publishNotReadyAddresses: true })
    expect(members?.spec?.ports).toContainEqual(
      expect.objectContaining({ name: 'peer', port: peerPort, targetPort: 'peer' }),
    )
    // With `Parallel`, an update could restart a member while another one is not ready.
    expect(set.spec!.podManagementPolicy).toBe('OrderedReady')
  })

  test('the pods have exactly the rights that members need', () => {
    const { metadata, rules } = installed.the('Role')
    expect(rules).toEqual(role.rules)
    expect(rules![0]!.resourceNames).toEqual([installed.config.cluster.lease])
    const account = installed.the('ServiceAccount')
    const binding = installed.the('RoleBinding')
    expect(binding.roleRef).toMatchObject({ kind: 'Role', name: metadata.name })
    expect(binding.subjects).toHaveLength(1)
    expect(binding.subjects![0]).toMatchObject({
      kind: 'ServiceAccount',
      name: account.metadata.name,
      namespace: account.metadata.namespace,
    })
    expect(account.automountServiceAccountToken).toBe(false)
    expect(installed.pod).toMatchObject({
      serviceAccountName: account.metadata.name,
      automountServiceAccountToken: true,
    })
  })

  test('all selectors match the pods of the members', () => {
    const set = installed.the('StatefulSet').spec!
    expect(installed.selects(set.selector.matchLabels)).toBe(true)
    for (const { spec } of installed.all('Service')) {
      // Kubernetes adds this label, with the name of the pod, to each pod of a StatefulSet.
      const { 'statefulset.kubernetes.io/pod-name': _pod, ...selector } = spec!.selector as object &
        Record<string, string>
      expect(installed.selects(selector)).toBe(true)
    }
    for (const { spec } of installed.all('NetworkPolicy')) {
      expect(installed.selects(spec!.podSelector!.matchLabels)).toBe(true)
    }
    const budget = installed.the('PodDisruptionBudget').spec!
    expect(installed.selects(budget.selector!.matchLabels)).toBe(true)
    expect(budget.maxUnavailable).toBe(1)
    for (const { labelSelector } of installed.pod.topologySpreadConstraints ?? []) {
      expect(installed.selects(labelSelector!.matchLabels)).toBe(true)
    }
  })

  test('each ServiceMonitor matches a Service that has its ports', () => {
    for (const { spec } of installed.all('ServiceMonitor')) {
      const found = installed.all('Service').filter(({ metadata }) => {
        const labels = (metadata as { labels?: Record<string, string> }).labels ?? {}
        return Object.entries(spec.selector.matchLabels).every(
          ([name, value]) => labels[name] === value,
        )
      })
      expect(found).toHaveLength(1)
      const ports = found[0]!.spec!.ports!.map(({ name }) => name)
      for (const { port } of spec.endpoints) expect(ports).toContain(port)
    }
  })

  test('the pods comply with the restricted Pod Security Standard', () => {
    expect(installed.pod.securityContext).toMatchObject({
      runAsNonRoot: true,
      runAsUser: 1000,
      seccompProfile: { type: 'RuntimeDefault' },
    })
    expect(installed.container.securityContext).toEqual({
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
    })
    const kinds = installed.pod.volumes!.flatMap(({ name: _name, ...kind }) => Object.keys(kind))
    expect(new Set([...kinds, 'configMap', 'secret'])).toEqual(new Set(['configMap', 'secret']))
  })

  test('probes use the protocol of the server, and the pod has enough time to stop', () => {
    const { startupProbe, livenessProbe, readinessProbe } = installed.container
    const { tls, shutdown } = installed.config
    for (const probe of [startupProbe, livenessProbe, readinessProbe]) {
      expect(probe!.httpGet!.scheme).toBe(tls.cert === undefined ? 'HTTP' : 'HTTPS')
    }
    expect(readinessProbe!.httpGet!.path).toBe('/readyz')
    const preStopMs = 2000
    const graceMs = installed.pod.terminationGracePeriodSeconds! * 1000
    // Closing the listeners and handing over the leadership can each take the whole deadline.
    expect(graceMs).toBeGreaterThan(preStopMs + 2 * shutdown.deadlineMs)
  })

  declareOnRealCluster(() => installed)
})

describe.skipIf(tools === undefined)('the chart (CI fetches kubectl and helm)', () => {
  test.each(['trial', 'production', 'full'])(
    'helm finds nothing wrong with it (%s)',
    async (name) => {
      const said = await run(tools!.helm, ['lint', '--strict', chart, ...valuesOf(name)])
      expect(said).toContain('1 chart(s) linted, 0 chart(s) failed')
    },
  )

  test('it keeps the allowed hosts of its values', async () => {
    const hosts = ['--set', 'config.http.allowedHosts={a.example,b.example}']
    const { config } = new Installation(objectsIn(await charted('goethe', ...insecure, ...hosts)))
    expect(config.http.allowedHosts).toEqual(['goethe.weimar', 'a.example', 'b.example'])
  })

  test('it creates the same objects as the manifests', async () => {
    const [theirs, ours] = await Promise.all([kustomized('base'), charted('goethe', ...insecure)])
    const made = plain(objectsIn(ours)).filter(({ kind }) => kind !== 'Secret')
    expect(made).toEqual(plain(objectsIn(theirs)))
  })

  test.each(['trial', 'full'])(
    'an upgrade with --reuse-values from the first release gives the same objects (%s)',
    async (name) => {
      // That option puts the earlier values in place of values.yaml.
      const reused = await mkdtemp(join(tmpdir(), 'goethe-chart-'))
      onTestFinished(() => rm(reused, { recursive: true }))
      await cp(chart, reused, { recursive: true })
      await cp(new URL('first-values.yaml', import.meta.url), join(reused, 'values.yaml'))
      const own = 'dashboard.labels.team=a,backup.resources.limits.memory=1Gi'
      const args = [...valuesOf(name), '--set', `members.secretName=mine,${own}`]
      expect(
        await run(tools!.helm, ['template', 'goethe', reused, '--namespace', 'weimar', ...args]),
      ).toBe(await charted('goethe', ...args))
    },
  )

  test('a default label that the user removes stays away', async () => {
    const labels = 'dashboard.labels.team=a,dashboard.labels.grafana_dashboard=null'
    expect(await charted('goethe', ...valuesOf('full'), '--set', labels)).not.toContain(
      'grafana_dashboard',
    )
  })

  test('it asks for the missing values if the server would not start without them', async () => {
    await expect(charted('goethe')).rejects.toThrow(
      /set tls\.secretName, members\.tlsSecretName and config\.auth, or say insecure: true/,
    )
  })

  test('it refuses unknown values', async () => {
    await expect(charted('goethe', ...insecure, '--set', 'replcias=5')).rejects.toThrow(/replcias/)
    await expect(charted('goethe', ...insecure, '--set', 'replicas=0')).rejects.toThrow(/replicas/)
  })

  test('it creates a secret for the members, unless a value names one', async () => {
    const made = objectsIn(await charted('goethe', ...insecure))
    const secret = made.find(({ kind }) => kind === 'Secret') as unknown as {
      data: { secret: string }
    }
    expect(Buffer.from(secret.data.secret, 'base64').length).toBeGreaterThanOrEqual(32)
    const told = await charted('goethe', ...insecure, '--set', 'members.secretName=mine')
    expect(objectsIn(told).some(({ kind }) => kind === 'Secret')).toBe(false)
    const { config } = new Installation(objectsIn(told))
    expect(new Installation(objectsIn(told)).secretAt(config.cluster.secretFile!)?.name).toBe(
      'mine',
    )
  })

  test('its notes say how clients connect, and how to find the leader', async () => {
    const install = ['install', 'goethe', chart, '--namespace', 'weimar', '--dry-run=client']
    const said = await run(tools!.helm, [...install, ...insecure])
    const [, notes = ''] = said.split('NOTES:')
    expect(notes).toContain('goethe://goethe.weimar.svc:1337')
    expect(notes).toContain('kubectl -n weimar get lease goethe -o yaml')
  })

  test('two releases in one namespace share nothing', async () => {
    const [one, other] = await Promise.all(
      ['one', 'other'].map(async (name) => {
        return new Installation(objectsIn(await charted(name, ...insecure)))
      }),
    )
    const namesOf = ({ objects }: Installation): string[] =>
      objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`)
    expect(namesOf(one!).filter((name) => namesOf(other!).includes(name))).toEqual([])
    expect(one!.config.cluster.lease).not.toBe(other!.config.cluster.lease)
    for (const { spec } of one!.all('Service')) expect(other!.selects(spec!.selector)).toBe(false)
  })
})

/** Declares a test with a real API server, if the environment names one. */
function declareOnRealCluster(installed: () => Installation): void {
  const kubeconfig = process.env['GOETHE_TEST_KUBECONFIG']
  if (kubeconfig === undefined || kubeconfig === '') return
  test('a real API server accepts the objects', async () => {
    const scratch = await mkdtemp(join(tmpdir(), 'goethe-deploy-'))
    try {
      const path = join(scratch, 'objects.json')
      const items = installed()
        // Only a cluster with the Prometheus operator knows these.
        .objects.filter(({ apiVersion }) => !apiVersion.startsWith('monitoring.coreos.com/'))
        .map((object) => ({ ...object, metadata: { ...object.metadata, namespace: undefined } }))
      await writeFile(path, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
      const strict = ['--dry-run=server', '--validate=strict']
      const apply = ['--kubeconfig', kubeconfig, 'apply', ...strict, '-f', path]
      const said = await run(tools!.kubectl, apply)
      expect(said.trim().split('\n')).toHaveLength(items.length)
    } finally {
      await rm(scratch, { recursive: true })
    }
  })
}

/** Returns the objects in a fixed order, without the parts that a chart adds to every object. */
function plain(objects: ReturnType<typeof objectsIn>): ReturnType<typeof objectsIn> {
  const added = new Set([
    'app.kubernetes.io/instance',
    'app.kubernetes.io/version',
    'app.kubernetes.io/managed-by',
    'helm.sh/chart',
    'annotations',
    'namespace',
    'image',
  ])
  const without = (value: unknown): unknown => {
    // Of the manifests, only the overlay that sets `insecure` has this variable.
    if (Array.isArray(value))
      return value.filter((item) => item?.name !== 'GOETHE_HTTP_ALLOWED_HOSTS').map(without)
    if (typeof value === 'string') return value.replace(/^(goethe-config)-[0-9a-z]{10}$/, '$1')
    if (typeof value !== 'object' || value === null) return value
    const kept = Object.entries(value).filter(([name]) => !added.has(name))
    return Object.fromEntries(kept.map(([name, inner]) => [name, without(inner)]))
  }
  const keyOf = ({ kind, metadata }: { kind: string; metadata: { name: string } }): string =>
    `${kind} ${metadata.name}`
  return (without(objects) as ReturnType<typeof objectsIn>)
    .map((object) =>
      object.kind === 'ConfigMap' ? { ...object, data: settingsIn(object) } : object,
    )
    .sort((first, second) => (keyOf(first) < keyOf(second) ? -1 : 1))
}

/** Returns the settings in a ConfigMap, so that their layout in the file does not matter. */
function settingsIn(map: object): unknown {
  const { data } = map as { data: Record<string, string> }
  const [settings] = objectsIn(data['goethe.yaml']!) as unknown as [Record<string, unknown>]
  const { insecure: _insecure, ...others } = settings
  return others
}

test.skipIf(tools === undefined)('the chart gives members the way to their bucket', async () => {
  const values =
    'config.bucket.url=s3://company/orders,bucket.secretName=keys,bucket.ports={9000},config.bucket.endpoint=http://minio:9001'
  const installed = new Installation(
    objectsIn(await charted('goethe', ...insecure, '--set', values)),
  )
  expect(problemsOf(installed.objects)).toEqual([])
  expect(installed.container).toMatchObject({
    envFrom: [{ secretRef: { name: 'keys' } }],
    startupProbe: { failureThreshold: 1800 },
  })
  expect(installed.the('NetworkPolicy').spec!.egress).toContainEqual({
    ports: [{ port: 9000 }, { port: 9001 }],
  })
  await expect(
    charted('goethe', ...insecure, '--set', `${values},config.durability=bucket`),
  ).rejects.toThrow('would not start')
})

test.skipIf(tools === undefined)('the chart gives members a role without a secret', async () => {
  const role = 'arn:aws:iam::111122223333:role/goethe'
  const values = `config.bucket.url=s3://company/orders,serviceAccount.annotations.eks\\.amazonaws\\.com/role-arn=${role}`
  const install = async (more: string): Promise<Installation> =>
    new Installation(objectsIn(await charted('goethe', ...insecure, '--set', values + more)))
  const egressOf = (installed: Installation): string =>
    JSON.stringify(installed.the('NetworkPolicy').spec!.egress)
  const installed = await install('')
  expect(problemsOf(installed.objects)).toEqual([])
  expect(installed.container.envFrom).toBeUndefined()
  expect(installed.the('ServiceAccount').metadata!.annotations).toEqual({
    'eks.amazonaws.com/role-arn': role,
  })
  expect(egressOf(installed)).toContain('169.254.170.23/32')
  expect(egressOf(installed)).not.toContain('169.254.169.254')
  expect(egressOf(await install(',config.bucket.instanceRole=true'))).toContain('169.254.169.254')
})

test.skipIf(tools === undefined)(
  'the alert for a member that is down covers any release',
  async () => {
    const text = await charted('events', ...insecure, '--set', 'prometheusRule.enabled=true')
    const [, jobs] = /up\{job=~"(.*?)"\}/.exec(text)!
    expect(text).toContain('name: events-members')
    expect('events-members').toMatch(new RegExp(`^(${jobs})$`))
  },
)
