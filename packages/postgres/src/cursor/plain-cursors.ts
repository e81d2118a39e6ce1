/**
 * What plain cursors need beyond the schema's entry points. These statements call the functions
 * behind those entry points, so they need no upgrade of the schema.
 */
import type { Database } from '../database/database.js'
import { inSchema } from '../database/schema-name.js'
import type { StoredBacklog } from '../operations/cursors.js'
import type { CursorName, Id } from '../operations/fields.js'
import type { RequestOf } from '../operations/index.js'

/** `query_of_cursor` ignores the stored query of these cursors, unless it gets a copy with a hold. */
const hasIgnoredQuery = 'c.query is not null and c.team is null and not c.hold'
const withQuery = `jsonb_populate_record(c, '{"hold": true}')`

export interface StoredQueue {
  waiting?: number
  isWaitingPartial?: true
  oldestWaitingAt?: Id
}

/** The waiting events of those cursors that read with a query, by 'TOPICS:CONSUMER'. */
export async function queuesByQuery(
  database: Database,
  names: readonly string[],
): Promise<Map<string, StoredQueue>> {
  if (names.length === 0) return new Map()
  const rows = await database.read(
    `select c.name, goethe.describe_cursor(${withQuery}, goethe.last_mark(), goethe.now($1))::text as queue
      from jsonb_array_elements_text($1::jsonb->'names') wanted, goethe.cursor_named(wanted) c where ${hasIgnoredQuery}`,
    [database.textOf({ names })],
  )
  return new Map(rows.map((row) => [row['name']!, JSON.parse(row['queue']!) as StoredQueue]))
}

/** The same for the backlog of one cursor; undefined if it has no such query. */
export async function backlogByQuery(
  database: Database,
  name: CursorName,
  limit: number,
): Promise<StoredBacklog | undefined> {
  const [row] = await database.read(
    `select goethe.describe_backlog(${withQuery}, goethe.now($1), $2)::text as backlog
      from goethe.cursor_of($1) c where ${hasIgnoredQuery}`,
    [database.textOf(name), limit],
  )
  return row && (JSON.parse(row['backlog']!) as StoredBacklog)
}

/** See `CursorTransport.startsAnew`. */
export async function startsAnew(database: Database, name: CursorName): Promise<boolean> {
  const rows = await database.read(
    `select 'found' from goethe.namesakes($2, $3) where goethe.describe_position($1) is null limit 1`,
    [database.textOf(name), name.topics, name.consumer],
  )
  return rows.length > 0
}

/** Runs `begin_cursor`, unless the cursor has had a position or an owner. A repetition changes nothing. */
export async function beginIfUnused(
  database: Database,
  request: RequestOf<'begin_cursor'>,
): Promise<void> {
  // This makes the checks that precede each change, such as that of the log's id.
  await database.change('cursor_position', { topics: request.topics, consumer: request.consumer })
  // The role may have another isolation level. One message has the whole transaction, so that a frozen process keeps no
  // lock. Such a message takes no parameters, and digits need no escaping.
  const hex = new TextEncoder().encode(database.textOf(request)).toHex()
  const json = `convert_from(decode('${hex}', 'hex'), 'utf8')::jsonb`
  const script = `begin isolation level read committed;
    select goethe.commit_durably()::text, goethe.begin_cursor(${json})::text
      from goethe.lock_cursor(${json}, true) c where c.session is null and c.updated_at = 0;
    commit`
  await database.withConnection((query) => query(inSchema(script, database.schema)))
}
