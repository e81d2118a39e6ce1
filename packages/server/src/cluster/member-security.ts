/** How the members of a cluster authenticate each other: by shared secrets and certificates. */
import type { MemberSecurity, PeerTlsFiles } from '@goethe/cluster'
import type { Clock } from '@goethe/core'
import type { Config } from '../config/config.js'
import { fileText, sharedSecrets } from '../config/secret-files.js'
import type { Logger } from '../observe/log-writer.js'
import { watchFiles } from '../tls/renewed-files.js'

export interface MemberSecurityOptions {
  readonly config: Pick<Config, 'cluster'>
  readonly clock: Clock
  readonly logger: Logger
}

/** Reads the configured files. Rejects with ConfigError if one of them cannot be read. */
export async function memberSecurity({
  config: { cluster },
  clock,
  logger,
}: MemberSecurityOptions): Promise<MemberSecurity> {
  const secrets = await sharedSecrets({ cluster })
  const files = await tlsFiles(cluster)
  return {
    ...(cluster.secretFile !== undefined && { secrets }),
    ...(files !== undefined && {
      tls: files,
      watchTls: watchFiles({ read: () => tlsFiles(cluster), clock, logger, messages }, files),
    }),
  }
}

const messages = {
  taken: 'New connections between members use the new certificate',
  refused: 'The new certificate of this member is invalid; the server keeps the old one',
}

async function tlsFiles({
  tlsCa,
  tlsCert,
  tlsKey,
}: Config['cluster']): Promise<PeerTlsFiles | undefined> {
  const [ca, cert, key] = await Promise.all([
    fileText('cluster.tlsCa', tlsCa),
    fileText('cluster.tlsCert', tlsCert),
    fileText('cluster.tlsKey', tlsKey),
  ])
  const all = ca !== undefined && cert !== undefined && key !== undefined
  return all ? { ca, cert, key } : undefined
}
