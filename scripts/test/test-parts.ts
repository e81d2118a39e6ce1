// Divides the test files into the parts of CI. Each file is in exactly one part, and each part runs alone:
// npm test -- --only postgres

/** The first part whose pattern fits a path has that file. `needs` names the steps of main.ts that install its programs. */
export const parts: Record<string, { title: string; paths: RegExp; needs: string[] }> = {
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

/** @param path of a test file, from the root of the repository and with slashes */
export function partOf(path: string) {
  return Object.keys(parts).find((name) => parts[name]?.paths.test(path)) ?? 'unit'
}
