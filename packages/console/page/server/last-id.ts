import type { LogStatus } from './answers.js'
import { type RequestOptions, call } from './request.js'

/** All later events of the log get higher ids. */
export async function loadLastId(options: RequestOptions): Promise<bigint> {
  return BigInt((await call<LogStatus>('v1/status', options)).lastId)
}
