export type QueryParameters = Readonly<
  Record<string, string | number | boolean | readonly string[] | undefined>
>

/** Makes the path of a request. Parameters without a value are left out. */
export function pathOf(parts: readonly string[], parameters: QueryParameters = {}): string {
  const query = new URLSearchParams()
  for (const [name, value] of Object.entries(parameters)) {
    for (const one of [value].flat()) {
      if (one !== undefined && one !== '') query.append(name, String(one))
    }
  }
  const path = parts.map(pathPart).join('/')
  return query.size === 0 ? path : `${path}?${query}`
}

/** The browser would take a topic or a consumer named `.` or `..` for a step in the path. */
function pathPart(name: string): string {
  return encodeURIComponent(name === '.' || name === '..' ? `:${name}` : name)
}
