import { connect as connectTcp } from 'node:net'
import type { Client, ServerStatus } from '@goethe/client'
import { isGoetheError } from '@goethe/core'
import { type Finding, bad, good, warning } from '@goethe/core/internal/support'
import { formatDuration } from '@goethe/core/internal/text'
import { bucketFindings } from './doctor-bucket.js'
import { clusterFindings, clusterOf, followerFinding } from './doctor-cluster.js'
import { databaseFindings } from './doctor-postgres.js'
import { trimFindings } from './doctor-trims.js'
import { durabilityText } from '../output/durability-text.js'
import { messageOf } from '../output/failure.js'
import { leaderBucket } from '../cluster/leader-bucket.js'
import type { ServerPlace } from '../opening/log-place.js'
import { openServer } from '../opening/open-log.js'

const portDefault = 1337
const timeoutMs = 5000
const clockDifferenceMsMax = 1000

/** Checks a server, from the network connection to the permissions of the caller. */
export async function* examineServer(
  place: ServerPlace,
  ownVersion: string,
): AsyncGenerator<Finding> {
  // Throws if the address, the token or a certificate is invalid.
  await using client = await openServer(place, { deadlineMs: timeoutMs })
  const { host, port } = hostOf(place.address)
  const refusal = await reach(host, port)
  if (refusal !== undefined) {
    yield bad(
      'network',
      `No server answers at ${host}:${port} (${refusal}).`,
      place.isDefault
        ? 'Start a server with goethe serve --data DIRECTORY, or choose a log with --server, --data or --postgres.'
        : 'Check that the server is running, that it listens on this address (not only on ' +
            '127.0.0.1), and that no firewall blocks the connection.',
    )
    return
  }
  yield good('network', `${host}:${port} can be reached.`)
  const status = await statusOf(client, place)
  // Only a `Finding` has a `state`. Here and for `cluster`, one comes in place of the result if the call has failed.
  if ('state' in status) {
    yield status
    return
  }
  const cluster = await clusterOf(client)
  yield versions(status.status, ownVersion)
  yield followerFinding(status.status, cluster) ?? appends(status.status)
  // If the leader cannot be reached, the findings about the cluster report that.
  const bucketOfLeader =
    cluster === undefined || 'state' in cluster
      ? undefined
      : await leaderBucket(cluster, place).catch(() => undefined)
  yield* bucketFindings(status.status.bucket ?? bucketOfLeader)
  yield* await databaseFindings(status.status)
  yield clocks(status.clockDifferenceMs)
  yield* clusterFindings(cluster)
  yield encryption(place, host)
  yield await rights(client)
  if (status.status.postgres?.isReachable !== false) yield* trimFindings(client)
}

function hostOf(address: string): { host: string; port: number } {
  const [first = ''] = address.split(',')
  const { hostname, port } = new URL(first.includes('://') ? first : `goethe://${first}`)
  return {
    host: hostname.replace(/^\[(.*)\]$/, '$1'),
    port: port === '' ? portDefault : Number(port),
  }
}

/** Returns why no connection can be made, or undefined if one can. */
function reach(host: string, port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = connectTcp({ host, port, timeout: timeoutMs })
    const end = (refusal: string | undefined): void => {
      socket.destroy()
      resolve(refusal)
    }
    socket.once('connect', () => {
      end(undefined)
    })
    socket.once('timeout', () => {
      end('no answer')
    })
    socket.once('error', (error: NodeJS.ErrnoException) => {
      end(error.code ?? error.message)
    })
  })
}

async function statusOf(
  client: Client,
  place: ServerPlace,
): Promise<Finding | { status: ServerStatus; clockDifferenceMs: number }> {
  try {
    // The first call also opens the connection. Only the second one measures the difference of the
    // clocks.
    await client.status()
    const before = Date.now()
    const status = await client.status()
    const here = (before + Date.now()) / 2
    return { status, clockDifferenceMs: Number(status.now / 1_000_000n) - here }
  } catch (error) {
    if (!isGoetheError(error)) throw error
    const message = `${messageOf(error)}.`
    if (error.code === 'GOETHE_UNAUTHENTICATED') {
      return bad(
        'token',
        message,
        place.token === undefined
          ? 'The server requires authentication: pass --token or set GOETHE_TOKEN.'
          : 'Compare the SHA-256 hash of the token with the server configuration.',
      )
    }
    if (error.code === 'GOETHE_FORBIDDEN') {
      return bad('rights', message, 'Ask the operator for a grant in the server configuration.')
    }
    return bad(
      'connection',
      message,
      place.tls === undefined
        ? 'The port is open, but no Goethe server without TLS answers. If the server uses TLS, pass ' +
            '--tls or --tls-ca. Also check the port: gRPC and HTTP use different ones.'
        : 'The port is open, but the TLS connection failed. Check that the server uses TLS, that its ' +
            'certificate is for this host name, and that --tls-ca is the CA that signed it.',
    )
  }
}

function versions({ version }: ServerStatus, ownVersion: string): Finding {
  return version === ownVersion
    ? good('version', `The server and this command have version ${version}.`)
    : warning(
        'version',
        `The server has version ${version}, but this command has version ${ownVersion}.`,
        'Use the same version for both, at least before you report a bug.',
      )
}

function appends({ logId, durability, writable, reason, bucket }: ServerStatus): Finding {
  if (bucket?.role === 'replica')
    return good('log', `The log ${logId} is a replica, which serves only reads.`)
  const complete = bucket?.acknowledges
    ? 'in the bucket and on disk (durability bucket)'
    : durabilityText[durability]
  return writable
    ? good('log', `The log ${logId} accepts appends; an append is complete once it is ${complete}.`)
    : warning(
        'log',
        `The log ${logId} rejects appends: ${reason}.`,
        'Check the log messages of the server.',
      )
}

function clocks(clockDifferenceMs: number): Finding {
  const difference = formatDuration(Math.abs(clockDifferenceMs))
  const side = clockDifferenceMs > 0 ? 'ahead of' : 'behind'
  return Math.abs(clockDifferenceMs) <= clockDifferenceMsMax
    ? good('clock', `The clocks of the server and this machine agree within ${difference}.`)
    : warning(
        'clock',
        `The clock of the server is ${difference} ${side} the clock of this machine.`,
        'The server sets the times of events. Correct the wrong clock.',
      )
}

function encryption({ tls, token }: ServerPlace, host: string): Finding {
  if (tls !== undefined) return good('encryption', 'The connection is encrypted.')
  const isLocal = host === 'localhost' || host === '::1' || host.startsWith('127.')
  if (isLocal) return good('encryption', 'The connection does not leave this machine.')
  return warning(
    'encryption',
    `The connection to ${host} is not encrypted: others in the network can read the events${token === undefined ? '' : ' and the token'}.`,
    'Configure a server certificate (tls.cert, tls.key), and pass --tls or --tls-ca.',
  )
}

async function rights(client: Client): Promise<Finding> {
  try {
    const topics = await client.topics({ limit: 10_000 })
    const count = topics.length === 10_000 ? '10,000 topics or more' : `${topics.length} topics`
    return good('rights', `You can see ${count}.`)
  } catch (error) {
    if (!isGoetheError(error)) throw error
    return warning(
      'rights',
      `${messageOf(error)}.`,
      'You can still use single topics for which you have rights.',
    )
  }
}
