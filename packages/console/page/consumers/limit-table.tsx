/** The shared limits, with the consumers that use each of them. */
import type { JSX } from 'preact'
import { countText, durationText, plural } from '../parts/quantity.js'
import { linkTo } from '../parts/route.js'
import type { Cursor, Limit, LimitNumbers } from '../server/answers.js'
import { keyOf } from '../server/cursors.js'
import { ConsumerLink } from './consumer-link.js'

type Limited = Cursor & { readonly limit: Limit }

const usersMax = 5

/** The consumers of each limit, in the order of their priorities. The limits that are used most come first. */
export function limitsOf(cursors: readonly Cursor[]): Limited[][] {
  const limits = new Map<string, Limited[]>()
  for (const cursor of cursors.filter((one): one is Limited => one.limit !== undefined)) {
    limits.getOrInsert(cursor.limit.name, []).push(cursor)
  }
  const useOf = ([first]: Limited[]): number =>
    first!.limit.running / (first!.limit.concurrency ?? Infinity)
  return [...limits.values()]
    .map((users) => users.sort((a, b) => b.limit.priority - a.limit.priority))
    .sort((a, b) => useOf(b) - useOf(a) || a[0]!.limit.name.localeCompare(b[0]!.limit.name))
}

/** Such as '100 per 1m'; undefined without a rate. */
export function rateText({ count, perMs }: LimitNumbers): string | undefined {
  return count && perMs ? `${countText(count)} per ${durationText(perMs)}` : undefined
}

/** How many of its slots a limit uses. */
export function SlotUsage({
  running,
  concurrency,
}: {
  running: number
  concurrency: number | undefined
}): JSX.Element {
  return (
    <>
      {countText(running)}
      {concurrency !== undefined && (
        <>
          {` of ${countText(concurrency)}`}
          <progress class="minor" aria-hidden value={running} max={concurrency} />
        </>
      )}
    </>
  )
}

export function LimitTable({ limits }: { limits: readonly (readonly Limited[])[] }): JSX.Element {
  return (
    <table class="limits">
      <caption class="hidden">Limits</caption>
      <thead>
        <tr>
          <th scope="col">Limit</th>
          <th scope="col">Running</th>
          <th scope="col">Rate</th>
          <th scope="col">Shared by</th>
        </tr>
      </thead>
      <tbody>
        {limits.map((users) => (
          <LimitRow key={users[0]!.limit.name} users={users} />
        ))}
      </tbody>
    </table>
  )
}

function LimitRow({ users }: { users: readonly Limited[] }): JSX.Element {
  const { limit } = users[0]!
  const rate = rateText(limit)
  return (
    <tr>
      <th scope="row">{limit.name}</th>
      <td class="number">
        <SlotUsage running={limit.running} concurrency={limit.concurrency} />
      </td>
      <td>{rate === undefined ? 'unlimited' : `at most ${rate}`}</td>
      <td class="name">
        {users.slice(0, usersMax).map((cursor) => (
          <div key={keyOf(cursor)}>
            <ConsumerLink cursor={cursor} />{' '}
            <span class="quiet">priority {cursor.limit.priority}</span>
          </div>
        ))}
        {users.length > usersMax && (
          <a href={linkTo(['consumers'], { search: limit.name })}>
            {plural(users.length - usersMax, 'more consumer')}
          </a>
        )}
      </td>
    </tr>
  )
}
