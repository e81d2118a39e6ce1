/** Determines how many files this process can have open, and how many of them the log needs. */
import { readFileSync } from 'node:fs'

/** The types of Node.js lack this property. */
type Report = typeof process.report & { excludeNetwork?: boolean }
interface UserLimits {
  userLimits?: { open_files?: { soft?: number | string } }
}

/**
 * Returns undefined if there is no limit. Node.js has already raised the soft limit to the hard
 * one.
 */
export function openFilesMax(): number | undefined {
  const soft = Number(limitOfLinux() ?? reportedLimit())
  return Number.isFinite(soft) && soft > 0 ? soft : undefined
}

function limitOfLinux(): string | undefined {
  try {
    return /^Max open files +(\S+)/m.exec(readFileSync('/proc/self/limits', 'latin1'))?.[1]
  } catch {
    return undefined
  }
}

/** Works on other systems too, but describes the whole process, which takes much longer. */
function reportedLimit(): number | string | undefined {
  const report: Report = process.report
  const { excludeNetwork = false } = report
  // Otherwise the report would look up the host names of all connections.
  report.excludeNetwork = true
  try {
    const { userLimits } = report.getReport() as UserLimits
    return userLimits?.open_files?.soft
  } finally {
    report.excludeNetwork = excludeNetwork
  }
}

/** For Node.js, the log's own files, certificates, and requests to the token issuer. */
const ownFiles = 64

/** For connections of other members, attempts to connect as one, a snapshot, and the journal. */
const memberFiles = 192

/**
 * LevelDB keeps up to this share of the files open for its tables, and maps the others into memory.
 */
const tableShare = 1 / 5

/** Returns how many connections leave enough files for the log. */
export function connectionsWithin(filesMax: number, isMember: boolean): number {
  const reserved = Math.ceil(filesMax * tableShare) + ownFiles + (isMember ? memberFiles : 0)
  return Math.max(filesMax - reserved, 1)
}
