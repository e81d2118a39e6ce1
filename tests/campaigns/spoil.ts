/** Damages one file of a log. */
import { readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Random } from '../../packages/core/tests-support/random.js'
import { filesIn, remove } from './files.js'

export type Fault = 'bit' | 'zeros' | 'cut' | 'missing'

/** The files with events come more often. */
const kinds = [
  '.segment',
  '.segment',
  '.segment',
  '.ldb',
  '.ldb',
  '.ldb',
  '.log',
  'MANIFEST',
  'CURRENT',
  'state',
  'goethe.durable',
  'other',
]

const pageBytes = 4096

export function kindOf(name: string): string {
  return kinds.find((kind) => basename(name).replace(/-\d+$/, '').endsWith(kind)) ?? 'other'
}

/** Returns the name of the file. */
export function spoil(directory: string, fault: Fault, random: Random): string {
  for (;;) {
    const kind = random.pick(kinds)
    const names = filesIn(directory).filter((one) => kindOf(one) === kind)
    if (names.length === 0) continue
    const name = random.pick(names)
    const path = join(directory, name)
    const bytes = readFileSync(path)
    // The zeros at the end of a segment would take most of the faults.
    const last = bytes.findLastIndex((byte) => byte !== 0)
    const at = random.int(0, random.chance(0.9) ? last : bytes.length - 1)
    if (fault === 'missing') remove(path)
    else if (last < 0) continue
    else if (fault === 'cut') truncateSync(path, at)
    else {
      const page = at - (at % pageBytes)
      if (fault === 'bit') bytes[at]! ^= 1 << random.int(0, 7)
      else bytes.subarray(page, page + pageBytes).fill(0)
      writeFileSync(path, bytes, { flag: 'r+' })
    }
    return name
  }
}
