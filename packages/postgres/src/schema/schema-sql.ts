/** Puts together the script that creates or upgrades a log. sql/upgrade/script.sql is its frame. */
import { checkOptions } from '@goethe/core/internal/arguments'
import lock from '../../sql/upgrade/lock.sql'
import rights from '../../sql/upgrade/rights.sql'
import script from '../../sql/upgrade/script.sql'
import { checkSchemaName, inSchema } from '../database/schema-name.js'
import { oldestCallerVersion } from '../database/versions.js'
import { routinesSql } from './routines.js'
import { type Step, steps, tablesChangedBy } from './steps.js'

export interface SchemaSqlOptions {
  /** The PostgreSQL schema for the log. Default: 'goethe'. */
  schema?: string | undefined
}

/**
 * Returns the SQL that creates a log, or upgrades it from any earlier version, for your own migrations. A second run
 * does no harm. It needs no superuser and no extension.
 */
export function schemaSql(options: SchemaSqlOptions = {}): string {
  checkOptions(options, ['schema'])
  return scriptOf(checkSchemaName(options.schema), steps)
}

/** The script for these steps. The last one gives the schema its version. */
export function scriptOf(schema: string, allSteps: readonly Step[]): string {
  const text = fill(script, {
    schema,
    version: String(allSteps.at(-1)!.version),
    oldestVersion: String(oldestCallerVersion),
    lock: fill(lock, { changedTables: changedTablesSql(allSteps) }),
    stepsBeforeRoutines: stepsSql(allSteps, 'beforeRoutines'),
    routines: routinesSql(),
    stepsAfterRoutines: stepsSql(allSteps, 'afterRoutines'),
    rights,
  })
  return inSchema(text, schema)
}

function stepsSql(allSteps: readonly Step[], part: 'beforeRoutines' | 'afterRoutines'): string {
  return allSteps
    .filter((step) => step[part].length > 0)
    .map((step) => `if tables_version < ${step.version} then\n\n${step[part].join('\n')}\nend if;`)
    .join('\n\n')
}

/** An expression for the tables that the missing steps change. Appends and reads stop at `marks`, so it is among them. */
function changedTablesSql(allSteps: readonly Step[]): string {
  const lists = allSteps.slice(1).map((step) => {
    const names = ['marks', ...tablesChangedBy(step)].join()
    return `case when tables_version < ${step.version} then '{${names}}'::name[] end`
  })
  return lists.join(' || ')
}

function fill(template: string, values: Readonly<Record<string, string>>): string {
  return template.replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) => values[name]!)
}
