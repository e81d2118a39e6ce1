/** Functions of Node.js whose usual import would load dozens of its modules at the start of each program. */

/** An `import` of `node:util` reads all its exports, and thereby loads the code of workers, diffs and more. */
export const { promisify } = process.getBuiltinModule('node:util')

/** Core uses the global `crypto` anyway, which is a small part of `node:crypto`. */
export function randomBytes(length: number): Buffer {
  return Buffer.from(crypto.getRandomValues(new Uint8Array(length)).buffer)
}
