/** Makes gRPC calls with arbitrary bytes, valid or not. */
import { once } from 'node:events'
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  type IncomingHttpHeaders,
  type SessionOptions,
  connect,
} from 'node:http2'
import type { Address } from './server-process.js'

export interface CallEnd {
  /** The value of grpc-status. Undefined if the stream ended without one. */
  status: number | undefined
  message: string
}

export class RawCaller implements Disposable {
  readonly #session: ClientHttp2Session

  private constructor(session: ClientHttp2Session) {
    this.#session = session
  }

  static async open({ host, port }: Address, settings: SessionOptions = {}): Promise<RawCaller> {
    // With the default, the session would refuse answers while much data waits to be sent.
    const session = connect(`http://${host}:${port}`, { maxSessionMemory: 10_000, ...settings })
    session.on('error', () => undefined)
    // The settings of the server say how many streams it accepts.
    await once(session, 'remoteSettings')
    return new RawCaller(session)
  }

  /** Starts a call of a method, such as `Append`. */
  begin(method: string, headers: Record<string, string> = {}): ClientHttp2Stream {
    const stream = this.#session.request({
      ':method': 'POST',
      ':path': method.startsWith('/') ? method : `/goethe.v1.EventLog/${method}`,
      'content-type': 'application/grpc',
      te: 'trailers',
      ...headers,
    })
    stream.on('error', () => undefined)
    return stream
  }

  /** Sends a complete body, and waits for the end of the call. */
  async ask(
    method: string,
    body: Uint8Array,
    headers: Record<string, string> = {},
  ): Promise<CallEnd> {
    const stream = this.begin(method, headers)
    const end = endOf(stream)
    stream.end(body)
    return end
  }

  [Symbol.dispose](): void {
    this.#session.destroy()
  }
}

/** Returns how a call ends, and ignores its messages. */
export async function endOf(stream: ClientHttp2Stream): Promise<CallEnd> {
  let end: CallEnd = { status: undefined, message: '' }
  const take = (headers: IncomingHttpHeaders): void => {
    if (headers['grpc-status'] === undefined) return
    const message = decodeURIComponent(String(headers['grpc-message'] ?? ''))
    end = { status: Number(headers['grpc-status']), message }
    // The server has answered, and does not need the rest of the request. A finished request needs
    // no reset, and Node.js closes a connection that sends 1,000 resets in a short time.
    if (!stream.writableEnded) stream.close()
  }
  stream.on('response', take)
  stream.on('trailers', take)
  stream.resume()
  if (!stream.closed || !stream.destroyed)
    await new Promise((resolve) => stream.once('close', resolve))
  return end
}

/** Builds a gRPC message with its header, which contains its length. */
export function message(
  bytes: Uint8Array,
  { compressed = false, length = bytes.length }: { compressed?: boolean; length?: number } = {},
): Buffer {
  const head = Buffer.alloc(5)
  head[0] = compressed ? 1 : 0
  head.writeUInt32BE(length, 1)
  return Buffer.concat([head, bytes])
}
