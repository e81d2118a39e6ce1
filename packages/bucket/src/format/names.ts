/** The names of the objects. Numbers have 16 digits, so that names sort in their order. */
import { randomUUID } from 'node:crypto'

const digits = (number: number): string => String(number).padStart(16, '0')

export const names = {
  link: (number: number) => `chain/${digits(number)}`,
  claim: (number: number) => `claims/${digits(number)}`,
  roll: (first: number, last: number) => `rolls/${digits(first)}-${digits(last)}`,
  checkpoint: (number: number) => `checkpoints/${digits(number)}`,
  part: (number: number, index: number) => `parts/${digits(number)}-${digits(index)}`,
  knock: 'knock',
  scratch: () => `scratch/${randomUUID()}`,
}

/**
 * The folders that a collection deletes from, in its order. Checkpoints go first, so that none lacks its parts or
 * links. Replicas rely on that too.
 */
export const collectedFolders = ['checkpoints/', 'parts/', 'rolls/', 'chain/']

/** True for a name that `names.scratch` may have returned. */
export function isScratch(name: string): boolean {
  return /^scratch\/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.test(name)
}

/** The first number in a name, or with `place` 1 the second. NaN for a foreign name. */
export function numberIn(name: string, place = 0): number {
  return Number(/^[a-z]+\/(\d{16})(?:-(\d{16}))?$/.exec(name)?.[place + 1])
}
