import { readFileSync } from 'node:fs'

export interface Memory {
  /** The resident set. */
  totalBytes: number
  /** The resident set without the pages of mapped files. */
  ownBytes: number
}

export function memory(): Memory {
  const totalBytes = process.memoryUsage.rss()
  if (process.platform !== 'linux') return { totalBytes, ownBytes: totalBytes }
  const status = readFileSync('/proc/self/status', 'utf8')
  const ownKilobytes = Number(/^RssAnon:\s+(\d+) kB$/m.exec(status)?.[1])
  return { totalBytes, ownBytes: ownKilobytes * 1024 }
}

/** The bytes that this process has read from the disk or written to it, as Linux counts them. */
export function diskTraffic(kind: 'read' | 'write'): number {
  const counters = readFileSync('/proc/self/io', 'utf8')
  return Number(new RegExp(`^${kind}_bytes: (\\d+)`, 'm').exec(counters)![1])
}
