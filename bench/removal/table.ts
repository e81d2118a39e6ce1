import type { Pool } from '../postgres/database'
import { type Trail, type TrailEvent, eventsPerTopic } from './trail'
import type { TrailStore } from './trail-store'

/** The time of an event is its id. */
const schema = `
  create table if not exists events (id bigint primary key, topic text, type text, tag text, data text);
  create index if not exists by_topic on events (topic, id);
  create index if not exists by_tag on events (tag, id);
  create table if not exists cursors (topic text, name text, next bigint, primary key (topic, name))`

/** The trail in a plain table of PostgreSQL. Like the log, it leaves old bytes in the files. */
export async function inTable(pool: Pool, trail: Trail): Promise<TrailStore> {
  await pool.query(schema)
  const trim = (topics: readonly string[], beforeMs: number) =>
    pool.query(
      `delete from events e where topic = any($1) and id < $2
        and not exists (select from cursors c where c.topic = e.topic and c.next <= e.id)`,
      [topics, beforeMs],
    )
  return {
    append: (events) =>
      pool.query(
        `insert into events select ms, topic, 'Done', person, data
          from json_to_recordset($1) as given (ms bigint, topic text, person text, data json)`,
        [JSON.stringify(events)],
      ),
    addCursors: () =>
      pool.query("insert into cursors select unnest($1::text[]), 'archive', $2", [
        trail.topics,
        trail.msOf(trail.events),
      ]),
    erase: (person) =>
      pool.query('update events set data = null, tag = null where tag = $1', [person]),
    retain: (count) =>
      trim(trail.topics, trail.msOf((eventsPerTopic - count) * trail.topics.length)),
    trim,
    delete: (topics) =>
      pool.query(
        `with forgotten as (delete from cursors where topic = any($1))
          delete from events where topic = any($1)`,
        [topics],
      ),
    finishErasure: () => Promise.resolve(),
    firstPage: (limit) => pool.query('select * from events order by id limit $1', [limit]),
    async kept() {
      const { rows } = await pool.query<{ data: string }>(
        'select * from events where data is not null order by id',
      )
      return rows.map(({ data }) => (JSON.parse(data) as TrailEvent['data']).number)
    },
    close: () => Promise.resolve(),
  }
}
