import { fileURLToPath } from 'node:url'

/** Makes the programs that this process starts use less CPU time. Their results stay the same. */
export function startThriftyProcesses() {
  const { env } = process
  // The compiler, the linter and esbuild are written in Go. They collect garbage less often.
  env['GOGC'] ??= '400'
  const preload = fileURLToPath(new URL('optimize-later.cjs', import.meta.url))
  env['NODE_OPTIONS'] = `${env['NODE_OPTIONS'] ?? ''} --require ${JSON.stringify(preload)}`.trim()
}
