// Reads what the owner sets for a release, all of which is in the root's package.json.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../support/run.ts'

export interface ReleaseSettings {
  /** The name under which the package `goethe` is published. */
  name: string
  version: string
  /** The URL that the published package gets. */
  repository: string | undefined
}

export function releaseSettings(): ReleaseSettings {
  const { name, version, publishConfig, repository } = JSON.parse(
    readFileSync(join(root, 'package.json'), 'utf8'),
  )
  const url = typeof repository === 'string' ? repository : repository?.url
  return { name: publishConfig?.name ?? name, version, repository: url }
}
