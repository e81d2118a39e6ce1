import { run } from '../../scripts/support/run.ts'
import { bundleSources } from '../bundle-sources.ts'

/** Runs one kind of kills for a test, and resolves with its summary. */
export async function runKills(name: string, ...args: string[]): Promise<string> {
  return run(process.execPath, [await bundleSources(`kills/${name}`), ...args])
}
