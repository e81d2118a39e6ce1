import type { IncomingMessage } from 'node:http'

/**
 * express-session saves its copy of a session when the response ends. A stream may end minutes after a logout, which that
 * copy would then undo. So the request of a stream saves nothing.
 */
export function keepSessionUnsaved(request: IncomingMessage): void {
  const { session, sessionStore } = request as { session?: object; sessionStore?: object }
  if (session && sessionStore) Object.assign(session, { save: (done?: () => void) => done?.() })
}
