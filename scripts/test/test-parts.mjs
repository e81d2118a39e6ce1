// Divides the test files into the parts of CI. Each file is in exactly one part, and each part runs alone:
// npm test -- --only postgres

/**
 * The first part whose pattern fits a path has that file. `needs` names the steps of main.mjs that install its programs.
 *
 * @type {Record<string, { title: string, paths: RegExp, needs: string[] }>}
 */
export const parts = {
  'browser-suites': {
    title: 'Running the conformance suites in Chromium',
    paths: /^tests\/browser\/(conformance|web-client)\.e2e\./,
    needs: ['chromium'],
  },
  browser: {
    title: 'Testing in Chromium',
    paths: /^(tests\/browser\/|examples\/browser\/|examples\/recipes\/(live-orders|own-events))/,
    needs: ['chromium', 'nginx', 'etcd', 'postgresql'],
  },
  postgres: {
    title: 'Testing with PostgreSQL',
    paths:
      /postgres.*\.(int|e2e)\.|^examples\/ledger\/|^packages\/(emmett|projections|workflows)\/.*\.int\./,
    needs: ['postgresql'],
  },
  processes: {
    title: 'Testing processes and clusters',
    paths: /\.e2e\.|cluster.*\.int\.|^tests\/deploy\//,
    needs: [
      'etcd',
      'postgresql',
      'minio',
      'python',
      'go',
      'nginx',
      'nats',
      'nemesis',
      'kubernetes',
    ],
  },
  integration: {
    title: 'Testing stores, servers and clients',
    paths: /\.int\./,
    needs: ['postgresql'],
  },
  unit: { title: 'Running the unit tests', paths: /./, needs: [] },
}

/**
 * The job for the other version of Node.js has the files that depend most on its streams, servers, processes
 * and native modules. The other tests do the same on each version.
 */
export const onOtherNode = {
  needs: ['postgresql', 'chromium', 'nginx'],
  filters: [
    'cli/src/main.e2e',
    'cli/src/serve/serve.e2e',
    'client/src/appends',
    'client/src/connection/read-ahead',
    'client/src/consumers',
    'client/src/ending',
    'client/src/reads',
    'cluster/src/cluster-member',
    'cluster/src/transport',
    'conformance/classic-level',
    'core/src/level/crash',
    'directory-lock/src',
    'examples/recipes',
    'examples/snippets',
    'server/src/grpc',
    'server/src/http',
    'server/src/tls',
    'tests/kills/sharing',
    'tests/sharing',
  ],
}

/** @param {string} path of a test file, from the root of the repository and with slashes */
export function partOf(path) {
  return Object.keys(parts).find((name) => parts[name]?.paths.test(path)) ?? 'unit'
}
