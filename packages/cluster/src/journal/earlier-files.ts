/** The names of the files in which format 1 kept the journal. */

const suffix = '.journal'

/** Returns the name of a file of the journal. The names sort in the order of the files. */
export function journalFileName(number: number): string {
  return `${String(number).padStart(16, '0')}${suffix}`
}

/** Returns the number in the name of a file of the journal, or undefined for any other file. */
export function journalFileNumber(name: string): number | undefined {
  const match = /^(\d{16})\.journal$/.exec(name)
  return match ? Number(match[1]) : undefined
}
