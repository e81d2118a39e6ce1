import type { IncomingMessage } from 'node:http'

/** What express-session adds to a request. */
interface WithSession {
  session?: object
  sessionID?: string
  sessionStore?: { touch?(id: string, session: object, done: () => void): void }
}

/**
 * express-session saves its copy of a session when the response ends. A stream may end minutes after a logout, which that
 * copy would then undo. So the request of a stream only extends the lifetime of its session.
 */
export function keepSessionUnsaved(request: IncomingMessage & WithSession): void {
  const { session, sessionID: id, sessionStore: store } = request
  if (!session || !id || !store) return
  // A session that this request has created must still be stored.
  if (!request.headers.cookie?.includes(encodeURIComponent(id))) return
  const save = (done = (): void => undefined): void =>
    store.touch ? store.touch(id, session, done) : done()
  Object.assign(session, { save })
}
