import { defineConfig } from 'tsup'

// The benchmark is built instead of run by a loader, because loaders wrap functions to keep their
// names, which would slow down the measured loops. It imports the built packages, as users get
// them.
export default defineConfig({
  entry: {
    main: 'src/main.ts',
    child: 'src/child.ts',
    'empty-service': 'server/empty-service.ts',
    'http-clients': 'everyday/http-clients.ts',
    'command-process': 'postgres/command-process.ts',
    'service-process': 'postgres/service/service-process.ts',
    'usage-probe': 'files/usage-probe.ts',
    'directory-owner': 'calls/directory-owner.ts',
    'file-sender': 'cluster/file-sender.ts',
  },
  format: 'esm',
  target: 'node26',
  platform: 'node',
  clean: true,
  external: [/^@goethe\//, 'classic-level', 'memory-level'],
})
