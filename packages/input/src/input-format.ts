/** The values of --format. */
export const inputFormats = ['auto', 'lines', 'json', 'csv', 'tsv', 'events'] as const
export type InputFormat = (typeof inputFormats)[number]

export const linesAdvice = 'To store each line unchanged, pass --format lines'

/** Returns the format that a file name indicates, whether the file is compressed or not. */
export function formatOfName(name: string): InputFormat {
  const [, extension] = /\.(csv|tsv|tab)(\.\w{2,4})?$/i.exec(name) ?? []
  if (extension === undefined) return 'auto'
  return extension.toLowerCase() === 'csv' ? 'csv' : 'tsv'
}

/** Whether a file name promises JSON, as documents or as lines. A name such as `app.json.log` does not. */
export function hasJsonName(name: string): boolean {
  return /\.(json|jsonl|ndjson)(\.(gz|zst))?$/i.test(name)
}
