/** Replaces the paths of files in a reason. The server's own reasons name no topics. */
export function withoutPaths(reason: string): string {
  return reason.replaceAll(paths, 'a file of the server')
}

/** Matches paths in quotes, as Node.js writes them, and plain paths, but not the path of a URL. */
const paths =
  /'(?:\/|[a-z]:\\|\\\\)[^']+'|(?<![\w:/.])(?:\/[\w.@+~-]+){2,}\/?|(?:\b[a-z]:|\\)\\(?:[^\\'",;:\n]*\\)*[^\s'",;)]+/gi
