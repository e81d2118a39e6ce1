import type { Durability } from '../src/durability'
import { openSqlite } from '../src/stores/better-sqlite3'
import { type Trail, type TrailEvent, eventsPerTopic } from './trail'
import type { TrailStore } from './trail-store'

/** The time of an event is its id. A trigger removes the tags of a removed event. */
const schema = `
  create table if not exists events (id integer primary key, topic text, type text, tag text, data text);
  create index if not exists by_topic on events (topic, id);
  create table if not exists tags (tag text, id integer, primary key (tag, id)) without rowid;
  create table if not exists cursors (topic text, name text, next integer, primary key (topic, name)) without rowid;
  create trigger if not exists untag after delete on events begin
    delete from tags where tag = old.tag and id = old.id;
  end`

/** The trail in SQLite, which overwrites what it removes. */
export function inSqlite(directory: string, durability: Durability, trail: Trail): TrailStore {
  const db = openSqlite(directory, durability)
  db.pragma('secure_delete = on')
  db.pragma('cache_size = -32768')
  db.exec(schema)
  const insert = db.prepare("insert into events values (?, ?, 'Done', ?, ?)")
  const tag = db.prepare('insert into tags values (?, ?)')
  const addCursor = db.prepare("insert into cursors values (?, 'archive', ?)")
  const blank = db.prepare(
    'update events set data = null, tag = null where id in (select id from tags where tag = ?)',
  )
  const untag = db.prepare('delete from tags where tag = ?')
  const trim = db.prepare(`delete from events where topic = $topic
    and id < min($before, coalesce((select min(next) from cursors where topic = $topic), $before))`)
  const drop = ['events', 'cursors'].map((table) =>
    db.prepare(`delete from ${table} where topic = ?`),
  )
  const page = db.prepare('select * from events order by id limit ?')
  const whole = db.prepare<{ data: string }>(
    'select * from events where data is not null order by id',
  )
  const inOne = db.transaction((work: () => void) => work())
  const forEach = async <Item>(items: readonly Item[], work: (item: Item) => unknown) =>
    inOne(() => items.forEach(work))
  const trimEach = (topics: readonly string[], before: number) =>
    forEach(topics, (topic) => trim.run({ topic, before }))
  const emptyWal = async () => db.pragma('wal_checkpoint(truncate)')
  return {
    append: (events) =>
      forEach(events, ({ topic, ms, person, data }) => {
        insert.run(ms, topic, person, JSON.stringify(data))
        tag.run(person, ms)
      }),
    addCursors: () =>
      forEach(trail.topics, (topic) => addCursor.run(topic, trail.msOf(trail.events))),
    erase: (person) => forEach([blank, untag], (one) => one.run(person)).then(emptyWal),
    retain: (count) =>
      trimEach(trail.topics, trail.msOf((eventsPerTopic - count) * trail.topics.length)),
    trim: trimEach,
    delete: (topics) => forEach(topics, (topic) => drop.map((one) => one.run(topic))),
    finishErasure: emptyWal,
    firstPage: async (limit) => page.all(limit),
    kept: async () =>
      Array.from(whole.iterate(), ({ data }) => (JSON.parse(data) as TrailEvent['data']).number),
    close: async () => db.close(),
  }
}
