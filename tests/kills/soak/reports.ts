import { writeReport } from '../reports.js'

export interface Addresses {
  readonly grpc: string
  readonly http: string
}

/** What the server's process uses after a garbage collection. */
export interface Usage {
  readonly heapMb: number
  readonly buffersMb: number
  readonly descriptors: number
  readonly diskMb: number
}

export type Message =
  | { type: 'ready'; addresses: Addresses }
  | { type: 'usage'; usage: Usage; appendedMb: number }
  | { type: 'visit' }

export const report: (message: Message) => void = writeReport
