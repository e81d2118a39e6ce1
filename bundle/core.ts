/** `goethe/core`: the log on any abstract-level database, also in a browser. */
export * from '@goethe/core'
