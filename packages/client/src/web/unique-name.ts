/** Returns a name that no other client has. Pages without TLS have no `crypto.randomUUID`. */
export function uniqueName(): string {
  return crypto.getRandomValues(new Uint32Array(4)).join('-')
}
