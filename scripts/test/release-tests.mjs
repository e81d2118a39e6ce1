/**
 * CI leaves these files to `npm test -- --all`. A filter that names them runs them too. Each comment says what still
 * passes through that part in CI.
 */
export const releaseTests = [
  // The other files of the console.
  'tests/browser/console-times.e2e.test.ts',
  // fail-over, forwarding, members and the nemesis.
  'tests/cluster/joining.e2e.test.ts',
  'tests/cluster/named-leader.e2e.test.ts',
  'examples/cluster-local/cluster-local.e2e.test.ts',
  // kubernetes-lease, and the rendered manifests.
  'tests/deploy/kubernetes-cluster.e2e.test.ts',
  // The kills of a shared directory, PostgreSQL, workflows and buckets.
  'tests/kills/limits/kills.e2e.test.ts',
  'tests/kills/postgres-servers/kills.e2e.test.ts',
  // interrupted-imports.int.test.ts, which checks the same property with simulated kills.
  'packages/cli/src/append/killed-imports.e2e.test.ts',
  // The other files in tests/server, and the import of these events in examples/commits.
  'tests/server/real-data.e2e.test.ts',
  'examples/commits/demo.e2e.test.ts',
  // The tests of costs in packages/postgres.
  'tests/postgres/costs.e2e.test.ts',
  // The transactions with other drivers, and pglite.int.test.ts.
  'examples/postgres/prisma.e2e.test.ts',
  'examples/postgres/pglite.e2e.test.ts',
  // The other tests of the ledger.
  'examples/ledger/releases/rollout.test.ts',
  // disk-space in packages/client, and cluster-erasure in packages/server.
  'packages/bucket/src/kept-space.int.test.ts',
  'packages/cluster/src/kept-space.int.test.ts',
  // in-a-package.int.test.ts, which also starts vitest.
  'scripts/test/coverage.int.test.ts',
  // The steps `packages` and `git-install`, and the check of rights.
  'scripts/release/release.e2e.test.ts',
]
