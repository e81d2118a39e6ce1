import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { kubernetesTools } from '../../scripts/programs/kubernetes-tools.ts'
import { run } from '../../scripts/support/run.ts'
import { Installation } from './installation.js'
import { objectsIn, problemsOf } from './objects.js'

const tools = kubernetesTools()
const chart = fileURLToPath(new URL('../../deploy/helm/goethe', import.meta.url))
const url = 'postgres://app:hush@db/shop'

async function install(...values: string[]): Promise<Installation> {
  const args = [
    '--values',
    `${chart}/ci/postgres-values.yaml`,
    ...values.flatMap((value) => ['--set', value]),
  ]
  const objects = objectsIn(await run(tools!.helm, ['template', 'goethe', chart, ...args]))
  return new Installation(objects, { 'goethe-postgres/url': url, 'shop-app/uri': url })
}

describe.skipIf(tools === undefined)('the chart on PostgreSQL (CI fetches helm)', () => {
  test('installs servers without disks, and without rights in Kubernetes', async () => {
    const { objects, config, container, pod } = await install()
    expect(objects.map(({ kind }) => kind).sort()).toEqual([
      'ConfigMap',
      'Deployment',
      'NetworkPolicy',
      'PodDisruptionBudget',
      'Service',
      'Service',
      'ServiceAccount',
    ])
    expect(config.postgres).toMatchObject({ url, schema: 'goethe' })
    expect(container.ports).toEqual([
      { name: 'grpc', containerPort: config.grpc.port },
      { name: 'http', containerPort: config.http.port },
    ])
    expect(pod).toMatchObject({
      automountServiceAccountToken: false,
      volumes: [{ name: 'config' }],
    })
    expect(container.volumeMounts).toMatchObject([{ name: 'config' }])
    expect(JSON.stringify(objects)).not.toContain('peer')
  })

  test('is valid with TLS, authentication, metrics and backups', async () => {
    const token = 'config.auth.tokens[0]'
    const installed = await install(
      'postgres.secretName=shop-app,postgres.secretKey=uri,config.postgres.schema=events',
      'insecure=false,tls.secretName=goethe-tls,serviceMonitor.enabled=true,backup.enabled=true',
      `${token}.name=shop,${token}.sha256=${'a'.repeat(64)}`,
      `${token}.grants[0].topics=orders,${token}.grants[0].rights={read}`,
    )
    expect(problemsOf(installed.objects)).toEqual([])
    expect(installed.config.postgres).toMatchObject({ url, schema: 'events' })
    expect(installed.secretAt(installed.config.tls.key!)).toEqual({
      name: 'goethe-tls',
      key: 'tls.key',
    })
    expect(installed.selects(installed.the('Deployment').spec!.selector.matchLabels)).toBe(true)
    const services = installed.all('Service')
    expect(services.map(({ spec }) => installed.selects(spec!.selector))).toEqual([true, true])
    expect(services.map(({ metadata }) => metadata.labels)).toContainEqual(
      expect.objectContaining(installed.the('ServiceMonitor').spec.selector.matchLabels),
    )
  })

  test('lets the servers connect only to DNS and to the database', async () => {
    const { egress } = (await install('postgres.ports={25060}')).the('NetworkPolicy').spec!
    expect(egress!.flatMap(({ ports }) => ports!.map(({ port }) => port))).toEqual([53, 53, 25_060])
  })

  test.each([
    ['preferred', { maxSurge: 1, maxUnavailable: 0 }],
    ['required', { maxSurge: 0, maxUnavailable: 1 }],
  ])('needs no spare node for an update with antiAffinity %s', async (value, rollingUpdate) => {
    const { strategy } = (await install(`antiAffinity=${value}`)).the('Deployment').spec!
    expect(strategy).toMatchObject({ rollingUpdate })
  })

  test.each([
    ['insecure=false', 'set tls.secretName and config.auth'],
    ['config.postgres.url=postgres://db/shop', 'would put the password into a ConfigMap'],
    ['config.bucket.url=s3://company/orders', 'config.bucket does not apply'],
    ['memberServices.enabled=true', 'memberServices.enabled does not apply'],
    ['postgres.secretName=,config.postgres.schema=events', 'config.postgres needs the address'],
  ])('refuses %s', async (value, message) => {
    await expect(install(value)).rejects.toThrow(message)
  })
})
