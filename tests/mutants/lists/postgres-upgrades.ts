/** Bugs in the upgrade of the schema, and in what each change checks first. */
import type { Mutant } from '../mutant.js'

const upgrade = ['packages/postgres/src/schema/upgrade.int.test.ts']
const promise = 'An upgrade keeps the log working'

export const mutants: Mutant[] = [
  {
    name: 'an upgrade does not pass the grants on',
    promise,
    file: 'packages/postgres/sql/upgrade/rights.sql',
    before: 'continue when added.grants is null;',
    after: 'continue when added.grants is not null;',
    tests: upgrade,
    title: 'the owner and the grants',
  },
  {
    name: 'an older script replaces the routines of a newer schema',
    promise,
    file: 'packages/postgres/sql/upgrade/script.sql',
    before: '      if tables_version > {{version}} then return; end if;\n    end if;',
    after: '    end if;',
    tests: upgrade,
    title: 'leaves a newer schema',
  },
  {
    name: 'an append of a process that is too old goes ahead',
    promise,
    file: 'packages/postgres/sql/append/append.sql',
    before: 'perform goethe.admit(request);',
    after: 'null;',
    tests: upgrade,
    title: 'too new',
  },
  {
    name: 'an export of a process that is too old goes ahead',
    promise,
    file: 'packages/postgres/sql/backup/export.sql',
    before: "perform goethe.check_caller(request - 'checksLog');",
    after: 'null;',
    tests: upgrade,
    title: 'too new',
  },
  {
    name: 'a renamed schema is used as it is',
    promise,
    file: 'packages/postgres/src/schema/inspect-schema.ts',
    before: "found['renamed'] === 'true'",
    after: "found['renamed'] === 't'",
    tests: upgrade,
    title: 'a renamed schema',
  },
]
