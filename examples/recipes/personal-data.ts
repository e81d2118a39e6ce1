import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import type { Query } from './databases.js'

export interface Encrypted {
  person: string
  encrypted: string
}

/** Append the result as the `data` of an event, or as a part of it. */
export async function encrypt(query: Query, person: string, data: unknown): Promise<Encrypted> {
  const [{ key }] = await query(
    `INSERT INTO person_keys VALUES ($1, $2)
     ON CONFLICT (person) DO UPDATE SET key = person_keys.key RETURNING key`,
    [person, randomBytes(32).toString('base64')],
  )
  if (key === null) throw new Error(`The data of person ${person} is erased`)
  const nonce = randomBytes(12)
  const cipher = createCipheriv('aes-256-gcm', Buffer.from(key, 'base64'), nonce)
  const text = Buffer.concat([cipher.update(JSON.stringify(data)), cipher.final()])
  const encrypted = Buffer.concat([nonce, cipher.getAuthTag(), text]).toString('base64')
  return { person, encrypted }
}

/** The row stays, so that `decrypt` can tell an erased key from a lost one. */
export const erase = (query: Query, person: string) =>
  query('INSERT INTO person_keys VALUES ($1, NULL) ON CONFLICT (person) DO UPDATE SET key = NULL', [
    person,
  ])

/** Returns undefined if the person's key was erased. Rejects if the table lacks the person, as after a wrong restore. */
export async function decrypt(query: Query, { person, encrypted }: Encrypted) {
  const [row] = await query('SELECT key FROM person_keys WHERE person = $1', [person])
  if (row === undefined)
    throw new Error(`The key of person ${person} is missing; restore person_keys`)
  if (row.key === null) return undefined // erased
  const bytes = Buffer.from(encrypted, 'base64')
  const key = Buffer.from(row.key, 'base64')
  const decipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, 12))
  decipher.setAuthTag(bytes.subarray(12, 28))
  return JSON.parse(decipher.update(bytes.subarray(28), undefined, 'utf8') + decipher.final('utf8'))
}
