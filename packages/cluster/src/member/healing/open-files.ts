/** Opens the files of a member, and decides what happens if they are too damaged for that. */
import { GoetheError } from '@goethe/core'
import { isStoreDamage } from '../../damage.js'
import type { ClusterMemberOptions } from '../member-options.js'
import { MemberStorage } from '../member-storage.js'
import { DamagedFiles, factsIn } from './damaged-files.js'

export interface MemberFiles {
  readonly storage: MemberStorage
  readonly damaged: DamagedFiles | undefined
}

/** Rejects as `MemberStorage.open` does, unless another member can replace what is damaged. */
export async function openFiles(options: ClusterMemberOptions): Promise<MemberFiles> {
  let damaged = await DamagedFiles.find(options.directory)
  try {
    return { storage: await MemberStorage.open(options), damaged }
  } catch (cause) {
    if (!isStoreDamage(cause)) throw cause
    const advice =
      damaged === undefined
        ? await adviceUnlessHealable(options, cause)
        : `This member still has damaged files in ${damaged.path}: give it another disk`
    if (advice !== undefined) {
      throw new GoetheError(
        'GOETHE_CORRUPT',
        `${cause.message}. ${advice}. If no sound member is left, \`goethe repair\` saves what is intact`,
        { cause },
      )
    }
    damaged = await DamagedFiles.setAside(options.directory, cause.message)
    return { storage: await MemberStorage.open(options), damaged }
  }
}

/** Rejects with GOETHE_UNAVAILABLE if the coordinator does not answer, so that the caller tries again. */
async function adviceUnlessHealable(
  { listener, coordinator, member, directory }: ClusterMemberOptions,
  damage: Error,
): Promise<string | undefined> {
  if (listener.healing === undefined) {
    return 'Give this member an empty directory; it then fetches everything from the leader'
  }
  if (!('read' in coordinator)) {
    if (coordinator.leader !== member) return undefined
    return 'This member is the named leader: move the lead to another member, and this one then heals'
  }
  const found = await coordinator.read().catch((cause: Error) => {
    throw new GoetheError(
      'GOETHE_UNAVAILABLE',
      `${damage.message}. This member needs the record of the cluster to heal: ${cause.message}`,
      { cause },
    )
  })
  const { clusterId = found?.record.clusterId } = await factsIn(directory)
  const inSync =
    found !== undefined && found.record.clusterId === clusterId ? found.record.inSync : []
  if (inSync.some((store) => store.member !== member)) return undefined
  return 'No other member of its cluster is in sync, so this one cannot heal'
}
