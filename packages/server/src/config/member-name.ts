import { hostname } from 'node:os'
import type { Config } from './config.js'

/**
 * Returns the name of this member. Default: the host name, which in Kubernetes is the name of the
 * pod.
 */
export function memberOf({ cluster }: Pick<Config, 'cluster'>): string {
  return cluster.member ?? hostname()
}
