/**
 * How etcd and this server authenticate each other. The server presents a certificate, a user, or
 * both.
 */
import type { EtcdCoordinatorOptions } from '@goethe/cluster'
import type { Config } from '../config/config.js'
import { watchFiles } from '../tls/renewed-files.js'
import { fileText } from '../config/secret-files.js'
import type { MemberSecurityOptions } from './member-security.js'

type EtcdAccess = Pick<EtcdCoordinatorOptions, 'tls' | 'watchTls' | 'user'>

/** Reads the configured files. Rejects with ConfigError if one of them cannot be read. */
export async function etcdAccess({
  config: { cluster },
  clock,
  logger,
}: MemberSecurityOptions): Promise<EtcdAccess> {
  const { etcdUser: name } = cluster
  const password = await fileText('cluster.etcdPasswordFile', cluster.etcdPasswordFile)
  const tls = await tlsFiles(cluster)
  return {
    ...(name !== undefined && { user: { name, password: password ?? '' } }),
    ...(tls !== undefined && {
      tls,
      watchTls: watchFiles({ read: () => tlsFiles(cluster), clock, logger, messages }, tls),
    }),
  }
}

const messages = {
  taken: 'New connections to etcd use the new certificate',
  refused: 'The new certificate for etcd is invalid; the server keeps the old one',
}

async function tlsFiles({
  etcdCa,
  etcdCert,
  etcdCertKey,
}: Config['cluster']): Promise<EtcdCoordinatorOptions['tls']> {
  const [ca, cert, key] = await Promise.all([
    fileText('cluster.etcdCa', etcdCa),
    fileText('cluster.etcdCert', etcdCert),
    fileText('cluster.etcdCertKey', etcdCertKey),
  ])
  const tls = {
    ...(ca !== undefined && { ca }),
    ...(cert !== undefined && { cert }),
    ...(key !== undefined && { key }),
  }
  return Object.keys(tls).length > 0 ? tls : undefined
}
