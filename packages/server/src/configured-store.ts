/** Chooses the store by the settings. A server loads only the code of the store that it uses. */
import type { DirectoryParts } from './directory/open-directory-store.js'
import type { PostgresParts } from './postgres/open-postgres-store.js'
import type { LogStore } from './store/log-store.js'

export async function openConfiguredStore(
  parts: DirectoryParts & PostgresParts,
): Promise<LogStore> {
  if (parts.config.postgres.url !== undefined) {
    const { openPostgresStore } = await import('./postgres/open-postgres-store.js')
    return openPostgresStore(parts)
  }
  if (parts.config.cluster.mode !== 'none') {
    const { openClusteredStore } = await import('./cluster/open-clustered-store.js')
    return openClusteredStore(parts)
  }
  const { openDirectoryStore } = await import('./directory/open-directory-store.js')
  return openDirectoryStore(parts)
}
