/**
 * Loads LevelDB before the bundle imports it, to say what to do if it has no binary for this platform. The error of a
 * static import cannot be caught, and only a static import works under every bundler.
 */
try {
  // webpack would rewrite an imported `createRequire`.
  process.getBuiltinModule('node:module').createRequire(import.meta.url)('classic-level')
} catch (cause) {
  const { code, message } = cause as NodeJS.ErrnoException
  // The import that follows reports all other errors.
  if (code === 'ERR_DLOPEN_FAILED' || message.includes('No native build')) {
    throw new Error(
      `LevelDB has no binary that runs on this system (${process.platform} on ${process.arch}). To compile it, ` +
        'install Python, make and a C++ compiler, and run `npm rebuild classic-level` with ' +
        "install scripts allowed. 'goethe/core', 'goethe/client' and 'goethe/postgres' work without LevelDB",
      { cause },
    )
  }
}
