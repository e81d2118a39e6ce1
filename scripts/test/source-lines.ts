// Runs before each test file. Vitest maps stacks only for the files that it loads itself, so this adds
// those of source-hooks.ts.
import { findSourceMap } from 'node:module'

const { prepareStackTrace } = Error

const withSourceLines: typeof prepareStackTrace = (error, calls) =>
  String(prepareStackTrace(error, calls)).replaceAll(
    /(file:\/\/\S+\.ts):(\d+):(\d+)/g,
    (place, url, line, column) => {
      const entry = findSourceMap(url)?.findEntry(line - 1, column - 1)
      if (entry === undefined || !('originalLine' in entry)) return place
      return `${url}:${entry.originalLine + 1}:${entry.originalColumn + 1}`
    },
  )

// A worker runs many test files.
if (prepareStackTrace.name !== withSourceLines.name) Error.prepareStackTrace = withSourceLines
