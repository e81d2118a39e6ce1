/**
 * Checks the sender that a message names. Replicas rely on that sender, so it must be the peer that
 * the handshake has authenticated. Certificates that name members prove the member. Everything else
 * in the identity is the peer's own claim, which counts because the peer has the shared secret or a
 * certificate of the authority.
 */
import { GoetheError } from '@goethe/core'
import type { Sender } from '../replica/messages.js'
import type { PeerIdentity } from './peer-transport.js'

const parts = [
  ['member', 'member'],
  ['storeId', 'store'],
  ['incarnation', 'process'],
] as const

/**
 * Throws GOETHE_UNAUTHENTICATED if the message names another member, store or process than the
 * peer.
 */
export function checkSpeaker(peer: PeerIdentity, said: Partial<Sender>): void {
  for (const [part, name] of parts) {
    const [proven, claimed] = [peer[part], said[part]]
    if (claimed === undefined || claimed === proven) continue
    throw new GoetheError(
      'GOETHE_UNAUTHENTICATED',
      `Member ${peer.member} sent something in the name of ${name} ${JSON.stringify(claimed)}; when it ` +
        `connected it was ${name} ${JSON.stringify(proven)}: a member must use its own identity`,
    )
  }
}
