/**
 * The route says which page the console shows. It is in the address after `#`, so that links and the back button work.
 */
import { Store } from '../store.js'

export interface Route {
  readonly parts: readonly string[]
  readonly query: Readonly<Record<string, string>>
}

function current(): Route {
  const [path = '', query = ''] = location.hash.replace(/^#\/?/, '').split('?')
  return {
    parts: path
      .split('/')
      .filter((part) => part !== '')
      .map(decoded),
    query: Object.fromEntries(new URLSearchParams(query)),
  }
}

/** A name that somebody has typed may not be encoded. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
}

export const route = new Store(current())
addEventListener('hashchange', () => {
  route.set(current())
})

/** The address of a page. Parameters without a value are left out. */
export function linkTo(
  parts: readonly string[],
  query: Readonly<Record<string, string | undefined>> = {},
): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== '')
  const text = new URLSearchParams(given as [string, string][]).toString()
  return `#/${parts.map(encodeURIComponent).join('/')}${text === '' ? '' : `?${text}`}`
}

/** A parameter that is a count or a sequence; undefined if it is missing or anything else. */
export function numberIn(text: string | undefined): number | undefined {
  return /^[1-9]\d{0,14}$/.test(text ?? '') ? Number(text) : undefined
}

/** Changes the parameters of the current page. */
export function changeQuery(changes: Readonly<Record<string, string | undefined>>): void {
  location.hash = linkTo(route.value.parts, { ...route.value.query, ...changes })
}

/** The same without a new entry in the browser's history. */
export function replaceQuery(changes: Readonly<Record<string, string | undefined>>): void {
  const hash = linkTo(route.value.parts, { ...route.value.query, ...changes })
  location.replace(new URL(hash, location.href))
}

export function linkToRun(topic: string, id: string): string {
  return linkTo(['workflows', id], { topic })
}
