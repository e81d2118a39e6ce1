/** Bugs in the SQL of exports and imports. */
import type { Mutant } from '../mutant.js'

const move = 'packages/postgres/src/backup/move.int.test.ts'
const processes = 'packages/postgres/src/backup/processes.int.test.ts'

export const mutants: Mutant[] = [
  {
    name: 'an imported retry in PostgreSQL waits for a clock that was set back',
    promise: 'No job starves',
    file: 'packages/postgres/sql/backup/import-records.sql',
    before: 'coalesce(c.reported_losses, 0), c.updated_at,',
    after: 'coalesce(c.reported_losses, 0), 0,',
    tests: [move],
    title: 'clock is set back',
  },
  {
    name: 'an incomplete import in PostgreSQL lets other processes write',
    promise: 'Acknowledged events are stored',
    file: 'packages/postgres/sql/read/history.sql',
    before: 'perform goethe.refuse_during_import();',
    after: 'perform goethe.is_importing();',
    tests: [processes],
    title: 'refuses the writes',
  },
  {
    name: 'an import in PostgreSQL undoes the changes of its own cursors',
    promise: 'Acknowledged events are stored',
    file: 'packages/postgres/sql/backup/import.sql',
    before: "if former.stage is distinct from 'copying'\n    and",
    after: "if former.stage = 'copying'\n    and",
    tests: [processes],
    title: 'moved a cursor',
  },
  {
    name: 'an incremental export from PostgreSQL leaves out a redaction',
    promise: 'Erasure is finished',
    file: 'packages/postgres/sql/backup/export.sql',
    before: 'and id <= after_id and',
    after: 'and id = after_id and',
    tests: [move],
    title: 'from postgres to postgres',
  },
]
