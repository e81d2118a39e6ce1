import {
  type Client,
  type ClientEventMap,
  type ClusterStatus,
  type ConnectFailureReason,
  type ConnectOptions,
  type ServerStatus,
  type TlsOptions,
  connect,
} from '@goethe/client'
import { systemClock } from '@goethe/core'
import { useLog } from './log.js'

const tls: TlsOptions = { ca: 'PEM', cert: new Uint8Array(), key: 'PEM', serverName: 'log' }
const options: ConnectOptions[] = [
  {
    token: 'secret',
    tls: true,
    deadlineMs: 1,
    connectTimeoutMs: 1,
    idempotent: false,
    inFlightBytesMax: 1,
    messageBytesMax: 1,
    clock: systemClock(),
    random: () => 0,
  },
  { token: () => 'secret', tls },
  { token: async () => 'secret' },
]
export const reasons: ConnectFailureReason[] = [
  'refused',
  'unreachable',
  'certificate',
  'client-certificate',
  'plain-text',
  'closed',
  'not-grpc',
]

export async function useClient(): Promise<void> {
  await using client: Client = connect('goethe://127.0.0.1:1337', options[0])
  connect(['goethe://one:1337', 'goethe://two:1337'])
  await useLog(client)
  const onConnect: ClientEventMap['connect'] = ({ address }) => void address.length
  client.on('connect', onConnect)
  client.on('disconnect', ({ address, error }) => void [address.length, error.code])
  client.on('reconnect', ({ address }) => void address.length)
  client.on('close', () => undefined)

  const status: ServerStatus = await client.status()
  const texts: string[] = [status.logId, status.version, status.reason, status.durability]
  const ids: bigint[] = [status.lastId, status.now]
  const numbers: number[] = [status.indexIntervalMs, status.eventBytesMax, status.messageBytesMax]
  const writable: boolean = status.writable

  const { cluster } = client
  const view: ClusterStatus = await cluster.status()
  texts.push(...view.inSync, ...view.summary, ...view.members.map(({ member }) => member))
  await cluster.handOver(1)
  await cluster.removeMember('one')
  await cluster.addMember('one')
  await cluster.setMinInSync(1)
  await cluster.recover()
  void [ids, numbers, writable]
}
