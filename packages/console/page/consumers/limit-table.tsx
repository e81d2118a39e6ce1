import type { JSX } from 'preact'
import { countText, durationText } from '../parts/quantity.js'
import type { Cursor, Limit } from '../server/answers.js'
import { keyOf } from '../server/cursors.js'
import { ConsumerLink } from './consumer-link.js'

type Limited = Cursor & { readonly limit: Limit }

/** Each limit with its use, and with its consumers in the order of their priorities. */
export function LimitTable({ cursors }: { cursors: readonly Cursor[] }): JSX.Element | null {
  const limited = cursors
    .filter((cursor): cursor is Limited => cursor.limit !== undefined)
    .sort((a, b) => b.limit.priority - a.limit.priority)
  if (limited.length === 0) return null
  const names = [...new Set(limited.map(({ limit }) => limit.name))].sort()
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
        {names.map((name) => (
          <LimitRow key={name} cursors={limited.filter(({ limit }) => limit.name === name)} />
        ))}
      </tbody>
    </table>
  )
}

function LimitRow({ cursors }: { cursors: readonly Limited[] }): JSX.Element {
  const { name, running, concurrency, count, perMs } = cursors[0]!.limit
  return (
    <tr>
      <th scope="row">{name}</th>
      <td class="number">
        {countText(running)}
        {concurrency !== undefined && (
          <>
            {` of ${countText(concurrency)}`}
            <progress class="minor" aria-hidden value={running} max={concurrency} />
          </>
        )}
      </td>
      <td>
        {count && perMs ? `at most ${countText(count)} per ${durationText(perMs)}` : 'unlimited'}
      </td>
      <td class="name">
        {cursors.map((cursor) => (
          <div key={keyOf(cursor)}>
            <ConsumerLink cursor={cursor} />{' '}
            <span class="quiet">priority {cursor.limit.priority}</span>
          </div>
        ))}
      </td>
    </tr>
  )
}
