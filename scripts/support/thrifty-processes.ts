/** Makes the programs that this process starts use less CPU time. Their results stay the same. */
export function startThriftyProcesses() {
  // The compiler, the linter and esbuild are written in Go. They collect garbage less often.
  process.env['GOGC'] ??= '400'
}
