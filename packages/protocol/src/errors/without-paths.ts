/**
 * Replaces the paths of files in a reason. The server's own reasons name no topics. The replacement reads as a name,
 * so it fits wherever a path does: after "the directory", after "the log in", and at the start of a sentence.
 */
export function withoutPaths(reason: string): string {
  return reason.replaceAll(paths, '[path hidden]')
}

/** Matches paths in quotes, as Node.js writes them, and plain paths, but not the path of a URL. */
const paths =
  /'(?:\/|[a-z]:\\|\\\\)[^']+'|(?<![\w:/.])(?:\/[\w.@+~-]+){2,}\/?|(?:\b[a-z]:|\\)\\(?:[^\\'",;:\n]*\\)*[^\s'",;)]+/gi
