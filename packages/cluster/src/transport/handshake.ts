/**
 * The handshake by which two members authenticate each other.
 *
 *     dialer     hello  ->
 *                       <-  hello   acceptor
 *     dialer     proof  ->
 *                       <-  proof   acceptor
 *
 * Proofs are empty if only certificates authenticate members. The acceptor sends its proof only
 * after that of the dialer, so that nobody without the secret gets a proof to guess the secret
 * from. The members compare their clusters at the end, when each has authenticated the other.
 */
import { FrameError } from './frame.js'
import { type Hello, type PeerPurpose, decodeHello, encodeHello } from './hello.js'
import { type PeerTranscript, proofOf, provenSecret } from './peer-proof.js'
import { PeerRefusal } from './peer-refusal.js'
import type { PeerIdentity } from './peer-transport.js'

export interface HandshakeContext {
  readonly self: PeerIdentity
  /**
   * The shared secrets. Own proofs use the first; proofs of peers may use any. Empty if only
   * certificates authenticate members.
   */
  readonly secrets: readonly string[]
  /** Fresh random bytes. */
  readonly nonce: Uint8Array
  /** Keying material that only the two ends of the TLS connection know, which the proofs cover. Empty without TLS. */
  readonly binding: Uint8Array
  /** Returns undefined if the other end's certificate names this member, or needs no name. */
  certificateProblem(member: string): string | undefined
}

export class DialerHandshake {
  readonly #context: HandshakeContext
  readonly #to: string
  readonly hello: Buffer
  #transcript: PeerTranscript | undefined
  #peer: PeerIdentity | undefined

  constructor(context: HandshakeContext, to: string, purpose: PeerPurpose) {
    const { self, secrets, nonce } = context
    this.#context = context
    this.#to = to
    this.hello = encodeHello({ purpose, secret: secrets.length > 0, from: self, to, nonce })
  }

  /**
   * Reads the acceptor's hello, and returns the proof to send. Throws PeerRefusal or FrameError.
   */
  onHello(body: Buffer): Buffer {
    const { from, secret } = decodeHello(body)
    if (this.#transcript !== undefined) throw outOfOrder()
    if (from.member !== this.#to) throw wrongMember(this.#to, from.member)
    checkAuthentication(this.#context, from.member, secret)
    this.#peer = from
    const { secrets, binding } = this.#context
    // Copy the body, which is a view of the socket's buffer.
    const acceptorHello = Buffer.from(body)
    this.#transcript = { dialerHello: this.hello, acceptorHello, binding }
    return secrets.length === 0 ? noProof : proofOf(secrets[0]!, 'dialer', this.#transcript)
  }

  /** Checks the acceptor's proof, and returns its identity. Throws PeerRefusal or FrameError. */
  onProof(body: Buffer): PeerIdentity {
    const { secrets, self } = this.#context
    if (this.#transcript === undefined || this.#peer === undefined) throw outOfOrder()
    // The acceptor answers with the secret of the dialer's proof. Any of the secrets is accepted.
    if (secrets.length > 0) checkProof(secrets, 'acceptor', this.#transcript, body)
    checkCluster(self.clusterId, this.#peer)
    return this.#peer
  }
}

export class AcceptorHandshake {
  readonly #context: HandshakeContext
  #dialer: Hello | undefined
  #transcript: PeerTranscript | undefined

  constructor(context: HandshakeContext) {
    this.#context = context
  }

  /** Reads the dialer's hello, and returns the one to send. Throws PeerRefusal or FrameError. */
  onHello(body: Buffer): Buffer {
    const { self, secrets, nonce, binding } = this.#context
    const dialer = decodeHello(body)
    if (this.#dialer !== undefined) throw outOfOrder()
    if (dialer.to !== self.member) throw wrongMember(dialer.to, self.member)
    checkAuthentication(this.#context, dialer.from.member, dialer.secret)
    const acceptorHello = encodeHello({
      purpose: dialer.purpose,
      secret: secrets.length > 0,
      from: self,
      to: dialer.from.member,
      nonce,
    })
    this.#dialer = dialer
    this.#transcript = { dialerHello: Buffer.from(body), acceptorHello, binding }
    return acceptorHello
  }

  /**
   * Checks the dialer's proof. Returns the proof to send, and the dialer's identity. Throws
   * PeerRefusal or FrameError. It does not compare the clusters: the caller does that with
   * `checkCluster` after it has sent the proof.
   */
  onProof(body: Buffer): { proof: Buffer; peer: PeerIdentity; purpose: PeerPurpose } {
    const { secrets } = this.#context
    if (this.#transcript === undefined || this.#dialer === undefined) throw outOfOrder()
    const { from: peer, purpose } = this.#dialer
    if (secrets.length === 0) return { proof: noProof, peer, purpose }
    const secret = checkProof(secrets, 'dialer', this.#transcript, body)
    return { proof: proofOf(secret, 'acceptor', this.#transcript), peer, purpose }
  }
}

/** Throws PeerRefusal if both members know their cluster and the two differ. */
export function checkCluster(clusterId: string | undefined, peer: PeerIdentity): void {
  const problem = clusterProblem(clusterId, peer)
  if (problem !== undefined) throw problem
}

/** Returns the error that `checkCluster` throws, if any. */
export function clusterProblem(
  clusterId: string | undefined,
  peer: PeerIdentity,
): PeerRefusal | undefined {
  if (clusterId === undefined || peer.clusterId === undefined) return undefined
  if (clusterId === peer.clusterId) return undefined
  return new PeerRefusal(
    'wrong-cluster',
    `Member ${peer.member} belongs to the cluster ${peer.clusterId}, this one to ${clusterId}: ` +
      `discovery or addresses mix up two clusters, or a data directory came from another one`,
  )
}

const noProof = Buffer.alloc(0)

/**
 * Throws if only one member uses a shared secret, or if the certificate does not name the member.
 */
function checkAuthentication(context: HandshakeContext, member: string, secret: boolean): void {
  if (secret !== context.secrets.length > 0) {
    throw new PeerRefusal(
      'unauthenticated',
      `Member ${member} ${secret ? 'uses a' : 'has no'} shared secret, and this one ` +
        `${secret ? 'has none' : 'uses one'}: give all members the same secret`,
    )
  }
  const problem = context.certificateProblem(member)
  if (problem !== undefined) throw new PeerRefusal('unauthenticated', problem)
}

function checkProof(
  secrets: readonly string[],
  role: 'dialer' | 'acceptor',
  transcript: PeerTranscript,
  proof: Uint8Array,
): string {
  const secret = provenSecret(secrets, role, transcript, proof)
  if (secret !== undefined) return secret
  throw new PeerRefusal(
    'unauthenticated',
    'The other end has a different shared secret: give all members the same secret',
  )
}

function wrongMember(expected: string, found: string): PeerRefusal {
  return new PeerRefusal(
    'wrong-member',
    `Member ${found} answered at the address of member ${expected}: check the discovery`,
  )
}

function outOfOrder(): FrameError {
  return new FrameError('A handshake message arrived in the wrong order')
}
