/** Runs a statement on PGlite, with the arguments and the result that it has in `pg`. */

export interface PGliteResult {
  rows: any[]
  affectedRows?: number
}

/** What a PGlite database and its transactions have in common. */
export interface PGliteStatements {
  query(text: string, values?: any[], options?: any): Promise<PGliteResult>
  exec(text: string, options?: any): Promise<PGliteResult[]>
}

/** Query builders such as Drizzle pass `pg` this object in place of a text. */
export interface Statement {
  readonly text: string
  readonly values?: unknown[] | undefined
  readonly rowMode?: 'array'
  readonly types?: { getTypeParser(type: number, format: 'text'): unknown }
}

export interface StatementResult {
  rows: any[]
  rowCount: number
}

/** The keys of `knownTypes` are the ids of the types that PGlite parses. A text with several statements gives the last result. */
export async function runStatement(
  target: PGliteStatements,
  { text, values = [], rowMode, types }: Statement,
  knownTypes: object,
): Promise<StatementResult> {
  const parsers =
    types &&
    Object.fromEntries(
      Object.keys(knownTypes).map((type) => [type, types.getTypeParser(Number(type), 'text')]),
    )
  const options = { rowMode, parsers }
  const result =
    values.length === 0
      ? (await target.exec(text, options)).at(-1)
      : await target.query(text, values, options)
  const { rows = [], affectedRows = 0 } = result ?? {}
  return { ...result, rows, rowCount: affectedRows || rows.length }
}
