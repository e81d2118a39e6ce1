/** Turns the audit of a log in PostgreSQL into findings. */
import { type Finding, bad, good, warning } from '@goethe/core/internal/support'
import { lateUpgradeAdvice, oldestUsableVersion } from '../database/versions.js'
import type { LogAudit, MissingRight } from '../schema/audit-log.js'

const namesMax = 4

export function schemaFinding(schema: string, version: number, audit: LogAudit): Finding {
  const { missingRelations, missingTriggers, missingRoutines, newestSchemaVersion } = audit
  const subject = `The schema '${schema}'`
  const option = schema === 'goethe' ? '' : ` --postgres-schema ${schema}`
  const apply = `Run \`goethe postgres schema --apply${option}\` as the owner of the schema.`
  if (missingRelations.length > 0) {
    return bad(
      'schema',
      `${subject} lacks these tables, views or sequences: ${listOf(missingRelations)}.`,
      'Restore the whole schema from a dump.',
    )
  }
  if (missingTriggers.length > 0) {
    return bad(
      'schema',
      `Transactions of the application commit without their events, because these triggers are missing or disabled: ${listOf(missingTriggers)}.`,
      `Turn each on with \`alter table "${schema}".staged enable always trigger NAME\`. If it is missing, complete the restore with \`pg_restore --section=post-data\`.`,
    )
  }
  if (missingRoutines.length > 0)
    return bad('schema', `${subject} lacks these routines: ${listOf(missingRoutines)}.`, apply)
  if (version < oldestUsableVersion) {
    return bad(
      'schema',
      `${subject} has version ${version}, but this Goethe needs at least version ${oldestUsableVersion}.`,
      `${lateUpgradeAdvice(schema)}.`,
    )
  }
  if (version >= newestSchemaVersion) return good('schema', `${subject} has version ${version}.`)
  return warning(
    'schema',
    `${subject} has version ${version}, so it lacks the fixes and features of version ${newestSchemaVersion}.`,
    apply,
  )
}

export function rightsFinding({ mayWrite, missingRights }: LogAudit): Finding {
  if (missingRights.length === 0)
    return good('rights', 'The user has all privileges that appends, workers and maintenance need.')
  const advice = 'Grant the privileges that docs/4-deploy/production.md lists under "Rights".'
  const lacks = missingRights.filter(
    ({ right }) => mayWrite || right === 'select' || right === 'execute',
  )
  if (lacks.length === 0) {
    return warning(
      'rights',
      'The user can only read the log, so it cannot append, consume or run maintenance.',
      `If it should, ${advice.replace('Grant', 'grant')}`,
    )
  }
  const subject = `The user lacks ${textOf(lacks)}`
  return lacks.every(isRarelyNeeded)
    ? warning('rights', `${subject}, which the log needs after an import or a move.`, advice)
    : bad('rights', `${subject}, so some calls or maintenance tasks fail.`, advice)
}

/** These findings appear only if something is wrong. */
export function tableFindings(schema: string, audit: LogAudit): Finding[] {
  const { tablesWithRowSecurity, tablesWithBadIdentity, columnsWithSamples } = audit
  return [
    tablesWithRowSecurity.length > 0 &&
      warning(
        'row security',
        `Row-level security applies to the user on ${listOf(tablesWithRowSecurity)}. A policy that hides a row breaks the log.`,
        'Give the user BYPASSRLS, or make sure that the policies allow it all rows.',
      ),
    tablesWithBadIdentity.length > 0 &&
      bad(
        'replication',
        `PostgreSQL refuses to change rows of ${listOf(tablesWithBadIdentity)}, because a publication cannot use their replica identity.`,
        `Run \`alter table "${schema}".NAME replica identity default\` for each of them.`,
      ),
    columnsWithSamples.length > 0 &&
      warning(
        'statistics',
        `The statistics of ${listOf(columnsWithSamples)} have sample values, which no erasure removes.`,
        `Run \`select "${schema}".forget_samples(may_scan => true)\` as the owner of the schema. It blocks the log while it reads all events once. If an object of yours is in the way, it warns.`,
      ),
  ].filter((finding) => finding !== false)
}

/** An identity column draws its numbers without any right. */
function isRarelyNeeded({ right, kind, name }: MissingRight): boolean {
  return kind === 'sequence' && !(name === 'numbers' && right === 'usage')
}

/** Such as "delete on the tables calls, changes; usage on the sequence numbers". */
function textOf(rights: readonly MissingRight[]): string {
  return [...Map.groupBy(rights, ({ right, kind }) => `${right} on the ${kind}`)]
    .map(
      ([group, all]) =>
        `${group}${all.length > 1 ? 's' : ''} ${listOf(all.map(({ name }) => name))}`,
    )
    .join('; ')
}

function listOf(names: readonly string[]): string {
  const more = names.length - namesMax
  return names.slice(0, namesMax).join(', ') + (more > 0 ? ` and ${more} more` : '')
}
