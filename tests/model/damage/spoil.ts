/** Damages one file of a directory store. */
import { rmSync, truncateSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import type { Random } from '../../../packages/core/tests-support/random.js'
import { filesIn } from '../ways/files.js'

export interface Damage {
  readonly fault: 'bit' | 'zeros' | 'cut' | 'removal'
  readonly path: string
  readonly at: number
}

/** The kinds of files, by the ends of their names. Those with events come more often. */
export const ownFiles = [
  '.segment',
  '.segment',
  '.segment',
  '.segment',
  '.index',
  'state',
  'goethe.durable',
]
export const levelDbFiles = ['.ldb', '.ldb', '.ldb', '.log', 'MANIFEST', 'CURRENT']

const sectorBytes = 512

/** Damages a random place in a file of one of these kinds. */
export function spoilAny(directory: string, kinds: readonly string[], random: Random): Damage {
  const files = filesIn(directory)
  const ofKind = (kind: string) =>
    files.filter(([path]) => basename(path).replace(/-\d+$/, '').endsWith(kind))
  const [path, bytes] = random.pick(ofKind(random.pick(kinds.filter((kind) => ofKind(kind)[0]))))
  // The zeros at the end of a segment would take most of the faults.
  const last = bytes.findLastIndex((byte) => byte !== 0)
  const fault =
    last < 0 ? 'removal' : random.pick(['bit', 'bit', 'zeros', 'cut', 'removal'] as const)
  return spoil({ fault, path, at: random.int(0, Math.max(last, 0)) }, bytes, random)
}

/** Flips a bit in each copy of a text that the segments have. */
export function spoilText(directory: string, text: string, random: Random): Damage[] {
  const offset = random.int(0, text.length - 1)
  return filesIn(directory).flatMap(([path, bytes]) => {
    const done: Damage[] = []
    if (!path.endsWith('.segment')) return done
    for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1))
      done.push(spoil({ fault: 'bit', path, at: at + offset }, bytes, random))
    return done
  })
}

function spoil(damage: Damage, bytes: Buffer, random: Random): Damage {
  const { fault, path, at } = damage
  if (fault === 'removal') rmSync(path, { force: true })
  else if (fault === 'cut') truncateSync(path, at)
  else {
    const sector = at - (at % sectorBytes)
    if (fault === 'bit') bytes[at]! ^= 1 << random.int(0, 7)
    else bytes.subarray(sector, sector + sectorBytes).fill(0)
    writeFileSync(path, bytes, { flag: 'r+' })
  }
  return damage
}
