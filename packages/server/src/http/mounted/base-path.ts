/** Finds the route of a request to a handler that is mounted under a path. */
import { ArgumentError } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'

/** The URL as the routes know it, or where the browser must go instead. */
export type RouteTarget = { url: string } | { location: string }

/** The console's second address. Next.js and SvelteKit redirect a path that ends with a slash to the one without it. */
const pagePath = '/ui'

/** Returns the path without a slash at its end. */
export function checkBasePath(path: unknown = ''): string {
  if (typeof path === 'string' && /^(\/[^/?#*:\s]+)*\/?$/.test(path))
    return new URL(path, 'http://host').pathname.replace(/\/$/, '')
  throw new ArgumentError(
    `'basePath' must be a path such as '/admin/log'; got ${describeValue(path)}`,
  )
}

/** Undefined outside `base`. A framework that removes its part of the path keeps the whole in `originalUrl`. */
export function routeTargetOf(
  { url = '/', originalUrl = url }: { url?: string | undefined; originalUrl?: string },
  base: string,
): RouteTarget | undefined {
  const isInside = (one: string): boolean => `${pathOf(one)}/`.startsWith(`${base}/`)
  const rest = base === '' ? url : [originalUrl, url].find(isInside)?.slice(base.length)
  if (rest === undefined) return undefined
  if (pathOf(rest) === pagePath) return { url: '/' }
  if (pathOf(rest) === `${pagePath}/`)
    return { location: `..${rest.replace(`${pagePath}/`, pagePath)}` }
  const whole = pathOf(originalUrl)
  if (!['', '/'].includes(pathOf(rest)) || whole.endsWith('/')) return { url: rest }
  // The console's links are relative, so its page must be below the base. A relative redirect also works behind a proxy.
  return { location: `./${whole.split('/').at(-1)}${pagePath}${originalUrl.slice(whole.length)}` }
}

function pathOf(url: string): string {
  return url.split('?', 1)[0]!
}
