import { type RunOptions, run } from './run.ts'

export interface PackedFile {
  name: string
  version: string
  filename: string
  size: number
  integrity: string
  files: { path: string }[]
}

/** Runs `npm pack` for one package, and resolves with what npm says about the file. */
export async function npmPack(args: string[], options?: RunOptions): Promise<PackedFile> {
  const printed = await run('npm', ['pack', '--json', ...args], options)
  // npm 12 prints an object by package name, and earlier versions print an array.
  return Object.values(JSON.parse(printed))[0] as PackedFile
}
