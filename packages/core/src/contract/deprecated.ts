/** Names that earlier releases exported from engine.ts and internal.ts for Goethe's own packages. Nothing uses them. */
import { ArgumentError } from './errors.js'

/** @deprecated Use the type `PGlite` of '@electric-sql/pglite'. */
export interface PGliteDatabase {
  readonly waitReady: Promise<void>
  readonly closed: boolean
  query(text: string, values?: any[], options?: any): Promise<any>
  exec(text: string, options?: any): Promise<any[]>
  transaction<Result>(work: (transaction: any) => Promise<Result>): Promise<Result>
}

/** @deprecated Use `instanceof PGlite`. */
export function isPGlite(value: unknown): value is PGliteDatabase {
  return typeof value === 'object' && value !== null && 'waitReady' in value && 'exec' in value
}

/** @deprecated Always throws. Pass the database itself to `openPostgresLog` or `postgresStore`. */
export function pglitePool(_database: PGliteDatabase): never {
  throw new ArgumentError(
    'pglitePool() is no longer part of core. Pass the PGlite database itself to openPostgresLog() or postgresStore(), ' +
      'and use the same version of all packages of Goethe',
  )
}

/** @deprecated The wording of a warning may change. Only its code is stable. */
export function journalOfWarning(text: string): string | undefined {
  return /^The journal '(.*)' still has runs/su.exec(text)?.[1]
}
