import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { consolePageForTests } from './scripts/console-page.mjs'

const root = new URL('./', import.meta.url)
const pathTo = (path: string) => fileURLToPath(new URL(path, root))

// Tests of the packages run against sources, so that they need no build. Longer names first: an
// alias also matches what follows it.
const sources = {
  '@goethe/core/conformance': pathTo('packages/core/conformance/index.ts'),
  '@goethe/core/testing': pathTo('packages/core/src/testing.ts'),
  '@goethe/core/contract': pathTo('packages/core/src/contract.ts'),
  '@goethe/core': pathTo('packages/core/src/index.ts'),
  '@goethe/directory-lock': pathTo('packages/directory-lock/src/index.ts'),
  '@goethe/store': pathTo('packages/store/src/index.ts'),
  '@goethe/cluster/repair': pathTo('packages/cluster/src/repair.ts'),
  '@goethe/cluster': pathTo('packages/cluster/src/index.ts'),
  '@goethe/protocol/text': pathTo('packages/protocol/src/text.ts'),
  '@goethe/protocol': pathTo('packages/protocol/src/index.ts'),
  '@goethe/client/web': pathTo('packages/client/src/web/index.ts'),
  '@goethe/client': pathTo('packages/client/src/index.ts'),
  '@goethe/console': pathTo('packages/console/src/index.ts'),
  '@goethe/emmett': pathTo('packages/emmett/src/index.ts'),
  '@goethe/projections': pathTo('packages/projections/src/index.ts'),
  '@goethe/durable-streams': pathTo('packages/durable-streams/src/index.ts'),
  '@goethe/input': pathTo('packages/input/src/index.ts'),
  '@goethe/extensions/cloudevents': pathTo('packages/extensions/src/cloudevents/index.ts'),
  '@goethe/extensions/event-stream': pathTo('packages/extensions/src/event-stream/index.ts'),
  '@goethe/extensions/schemas': pathTo('packages/extensions/src/schemas/index.ts'),
  '@goethe/extensions/opentelemetry': pathTo('packages/extensions/src/opentelemetry/index.ts'),
  '@goethe/server/store': pathTo('packages/server/src/store.ts'),
  '@goethe/server': pathTo('packages/server/src/index.ts'),
}

// Marks of test files, the longest first: a long one begun last would leave the other cores idle.
const longest = [
  '/web-client.e2e.',
  '/real-data.',
  '/kubernetes-cluster.',
  '/console.e2e.',
  '/conformance/',
  'conformance.',
  '/segment-level.',
  '/simulation.',
  '.e2e.',
  '.int.',
  '',
]
const groupOf = ({ project }: TestSpecification) => project.config.sequence.groupOrder
const rankOf = ({ moduleId }: TestSpecification) =>
  longest.findIndex((mark) => moduleId.includes(mark))

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]) {
    const sorted = await super.sort(files)
    return sorted.sort((a, b) => groupOf(a) - groupOf(b) || rankOf(a) - rankOf(b))
  }
}

// x.test.ts is a unit test, x.int.test.ts uses a real store or server, x.e2e.test.ts all of it.
const testsIn = (...folders: string[]) => folders.map((folder) => `${folder}/**/*.test.ts`)

export default defineConfig({
  test: {
    // Few projects, because each transforms and loads the sources for itself.
    projects: [
      {
        extends: true,
        resolve: { alias: sources },
        plugins: [consolePageForTests],
        test: {
          name: 'sources',
          // tests/released compares the sources with what was released.
          include: testsIn('packages', 'tests/released'),
          // Many tests wait for a server, and would leave a core idle.
          maxWorkers: availableParallelism() + 2,
        },
      },
      {
        extends: true,
        test: {
          // Examples and servers use what users get: the built packages.
          name: 'built',
          include: testsIn('examples', 'scripts', 'tests/!(released)'),
          // These start processes and wait for them, each of which waits for its turn on a machine
          // that is busy.
          testTimeout: 300_000,
          hookTimeout: 300_000,
          expect: { poll: { timeout: 240_000 } },
          maxWorkers: availableParallelism() + 2,
          // After all others.
          sequence: { groupOrder: 1 },
        },
      },
    ],
    setupFiles: ['packages/core/tests-support/set-up.ts'],
    passWithNoTests: false,
    // Loading what is tested anew for each file took half as long as the tests themselves.
    isolate: false,
    sequence: { sequencer: LongestFirst },
    // Generous, for slow machines: a test waits for an event, and only a hang meets these.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // The same for what only another process knows; vitest would give it a second.
    expect: { poll: { timeout: 25_000 } },
  },
})
