import type { BasicLogApi } from '@goethe/core'

/** The package `goethe`, relative to bench/dist. Only its `openLog` can share a directory. */
const bundle = new URL('../../bundle/dist/index.js', import.meta.url).href

export async function openShared(directory: string): Promise<BasicLogApi> {
  const { openLog } = (await import(bundle)) as {
    openLog: (directory: string, options: { shared: true }) => Promise<BasicLogApi>
  }
  return openLog(directory, { shared: true })
}
