/** Bugs in the SQL of trims, redactions and deletions. */
import type { Mutant } from '../mutant.js'

const erasure = 'packages/postgres/src/removal/erasure.int.test.ts'

export const mutants: Mutant[] = [
  {
    name: 'a redaction in PostgreSQL leaves the tags in their index',
    promise: 'Erasure is finished',
    file: 'packages/postgres/sql/removal/redaction.sql',
    before: 'continue when lost_tag = any (kept_tags);',
    after: 'continue when lost_tag = all (kept_tags);',
    tests: [erasure],
    title: 'in no table',
  },
  {
    name: 'an abandoned deletion in PostgreSQL removes later events',
    promise: 'Acknowledged events are stored',
    file: 'packages/postgres/sql/removal/deletion.sql',
    before: 'if is_caller then erasure.through_id := goethe.last_id(); end if;',
    after: 'erasure.through_id := goethe.last_id();',
    tests: [erasure],
    title: 'spares what came later',
  },
  {
    name: 'a redaction in PostgreSQL overwrites another one',
    promise: 'Erasure is finished',
    file: 'packages/postgres/sql/removal/redaction.sql',
    before: 'where e.id = event_id and goethe.hash_of(e.tags, e.metadata) = hash;',
    after: 'where e.id = event_id;',
    tests: [erasure],
    title: 'does not bring back a tag',
  },
  {
    name: 'a forgotten deletion in PostgreSQL makes an old snapshot look current',
    promise: 'Decisions miss no event',
    file: 'packages/postgres/sql/removal/removals.sql',
    before:
      "greatest(\n      0, last_removal, (select number from goethe.removals where topic = ''))",
    after: 'greatest(0, last_removal)',
    tests: ['packages/postgres/src/removal/readers.int.test.ts'],
    title: 'after 30 days',
  },
]
