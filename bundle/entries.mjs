// The entry points of the package `goethe`: their source files, by the names of their built files.

/** These share their code, so that a class is the same in each of them. */
export const forNode = {
  index: 'index.ts',
  directory: 'directory.ts',
  core: 'core.ts',
  client: '../packages/client/src/index.ts',
  server: 'server.ts',
}

/** What a program can use beside a log. These run everywhere. */
export const additions = {
  projections: '../packages/projections/src/index.ts',
  workflows: '../packages/workflows/src/index.ts',
  emmett: '../packages/emmett/src/index.ts',
  'event-stream': '../packages/extensions/src/event-stream/index.ts',
  schemas: '../packages/extensions/src/schemas/index.ts',
  opentelemetry: '../packages/extensions/src/opentelemetry/index.ts',
  testing: '../packages/core/src/testing.ts',
}

/** The log in PostgreSQL. It loads no native code and no server. */
export const postgres = { postgres: '../packages/postgres/src/index.ts' }

export const web = { web: '../packages/client/src/web/index.ts' }

export const entries = { ...forNode, ...additions, ...postgres, ...web }

/**
 * The declarations of the entries contain those of these packages. As a dependency, typed-emitter would break the
 * types of programs with `nodenext`, and install rxjs.
 */
export const inlinedTypes = ['@standard-schema/spec', 'typed-emitter']
