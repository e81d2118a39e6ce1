/**
 * Access to the real cluster that GOETHE_TEST_KUBECONFIG names, for the tests that also run on the
 * fake API server.
 */
import { isIP } from 'node:net'
import type { ClusterAccess } from '../src/kubernetes/cluster-access.js'
import { kubeconfigAccess } from '../src/kubernetes/kubeconfig.js'
import type { KubernetesClient } from '../src/kubernetes/kubernetes-client.js'
import { type Resource, pathOf } from '../src/kubernetes/resource.js'

/** Resolves to undefined if no cluster is named. Its tests are then not declared. */
export async function realCluster(): Promise<ClusterAccess | undefined> {
  const path = process.env['GOETHE_TEST_KUBECONFIG']
  return path === undefined || path === '' ? undefined : kubeconfigAccess(path)
}

/** Returns the access to the same server through a port of this machine. */
export function throughProxy(access: ClusterAccess, port: number): ClusterAccess {
  const { protocol, hostname } = new URL(access.server)
  // TLS cannot request an IP address as the server name. Every API server's certificate has this
  // name.
  const nameDefault = isIP(hostname) === 0 ? hostname : 'kubernetes.default.svc'
  return {
    ...access,
    server: `${protocol}//127.0.0.1:${port}`,
    serverName: access.serverName ?? nameDefault,
  }
}

/** Removes an object that a test has left, if it exists. */
export async function removeObject(
  client: KubernetesClient,
  resource: Resource,
  name: string,
): Promise<void> {
  const path = pathOf(resource, client.namespace, name)
  await client.connection.call({ method: 'DELETE', path }, client.limits)
}
