import { installPeers } from './install-peers'
import { scenarios } from './scenarios/all'
import type { Suite } from './suite'

/** Compares Goethe in the process of its user with other embedded stores. */
export const embeddedSuite: Suite = {
  name: 'embedded',
  description: 'Measures Goethe against other embedded stores.',
  scenarios,
  prepare: installPeers,
  results: { json: 'latest.json', chart: 'latest.svg' },
}
